<script setup lang="ts">
// The extras that one ticket of a booking is to have, and with it the passenger's other legs in that order.
import { computed, ref, useTemplateRef } from 'vue'
import { until } from '@vueuse/core'
import type { Booking, Ticket } from '@/api/types'
import { ticketsAllowing } from '@/features/itinerary/openTickets'
import TicketExtrasFields from '@/features/product/TicketExtrasFields.vue'
import { counterApi, type ExtrasChange } from './api'
import TicketSelect from './TicketSelect.vue'

const props = defineProps<{ booking: Booking }>()
defineEmits<{ chosen: [change: ExtrasChange | undefined] }>()

const root = useTemplateRef('root')
const fields = useTemplateRef('fields')
const tickets = ticketsAllowing(props.booking, 'extras')
const ticketId = ref(tickets[0]?.ticket_id ?? '')
const ticket = computed(() => tickets.find(({ ticket_id }) => ticket_id === ticketId.value))

const extrasOn = (of: Ticket, signal: AbortSignal) => counterApi.extras({ departure_id: of.departure_id, from: of.from.code, to: of.to.code, class: of.class }, signal)

async function focus() {
  await until(() => Boolean(fields.value?.pending)).toBe(false, { flush: 'post' })
  root.value?.querySelector<HTMLElement>('select, input:enabled')?.focus()
}

defineExpose({ focus })
</script>

<template>
  <div ref="root" class="space-y-3">
    <TicketSelect v-model="ticketId" :tickets="tickets" />
    <template v-if="ticket">
      <TicketExtrasFields ref="fields" :key="ticketId" :booking="booking" :ticket="ticket" :extras-on="extrasOn" one-order @chosen="$emit('chosen', $event[0])" />
      <p class="text-sm text-muted">{{ $t('c.counter.extras.reissued') }}</p>
    </template>
  </div>
</template>
