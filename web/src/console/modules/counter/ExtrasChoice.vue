<script setup lang="ts">
// The extras that one ticket of a booking is to have.
import { computed, ref, useTemplateRef, watch, watchEffect } from 'vue'
import { until } from '@vueuse/core'
import type { Booking, Ticket } from '@/api/types'
import { ticketsToRefund } from '@/features/itinerary/openTickets'
import { countsOf, extrasBody, extrasForTicket, unitsOf, type ExtraCounts } from '@/features/product/extraChoice'
import ExtrasPicker from '@/features/product/ExtrasPicker.vue'
import { productText as pt } from '@/features/product/productText'
import { usePlaceText } from '@/features/ticket/placeText'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useResource } from '../../composables/useResource'
import { counterApi, type ExtrasChange } from './api'

const props = defineProps<{ booking: Booking }>()
const emit = defineEmits<{ chosen: [change: ExtrasChange | undefined] }>()

const placeText = usePlaceText()
const root = useTemplateRef('root')
const tickets = ticketsToRefund(props.booking)
const ticketId = ref(tickets[0]?.ticket_id ?? '')
const ticket = computed(() => tickets.find(({ ticket_id }) => ticket_id === ticketId.value))
const optionOf = (each: Ticket) => ({ value: each.ticket_id, text: `${each.passenger.name} · ${each.service} · ${placeText(each)}` })
const present = computed(() => countsOf(ticket.value?.extras))
const counts = ref<ExtraCounts>({})
watch(present, (now) => (counts.value = now), { immediate: true })

const found = useResource(
  async (signal) => {
    const of = ticket.value
    return of && { of, offers: await counterApi.extras({ departure_id: of.departure_id, from: of.from.code, to: of.to.code, class: of.class }, signal) }
  },
  { watch: ticketId },
)
const offers = computed(() => (found.data && found.data.of === ticket.value ? extrasForTicket(found.data.of, found.data.offers) : undefined))

watchEffect(() => {
  const differs = Object.keys(counts.value).some((code) => unitsOf(counts.value, code) !== unitsOf(present.value, code))
  emit('chosen', differs ? { tickets: [{ ticket_id: ticketId.value, extras: extrasBody(counts.value) }] } : undefined)
})

async function focus() {
  await until(() => found.pending).toBe(false, { flush: 'post' })
  root.value?.querySelector<HTMLElement>('select, input:enabled')?.focus()
}

defineExpose({ focus })
</script>

<template>
  <div ref="root" class="space-y-3">
    <UiSelect v-if="tickets.length > 1" v-model="ticketId" :label="$t('c.counter.ticket')" :options="tickets.map(optionOf)" />
    <p v-else>{{ ticket ? optionOf(ticket).text : $t('c.counter.noUnused') }}</p>
    <UiProblem :problem="found.problem" :retry="found.reload" />
    <ExtrasPicker v-if="ticket && offers?.length" v-model="counts" :offers="offers" :passenger-type="ticket.passenger.type" :label="pt('extras.heading')" />
    <p v-if="offers" class="text-sm text-muted">{{ offers.length ? $t('c.counter.extras.reissued') : pt('extras.none') }}</p>
  </div>
</template>
