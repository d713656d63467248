<script setup lang="ts">
// What a journey is changed to: a route of the planner for the whole party, or one train for chosen tickets.
import { computed, ref, shallowRef, useTemplateRef, watch, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Alternative, Booking, BookingJourney } from '@/api/types'
import { asPlace } from '@/features/station/wholeCity'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { dayOf } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiSelect from '@/ui/UiSelect.vue'
import type { BookingChange } from './api'
import { changeableTickets } from './bookingState'
import FareSelect from './FareSelect.vue'
import { fareChoiceOf, legOf, type Offer } from './offer'
import RoutePicker from './RoutePicker.vue'
import TripPicker from './TripPicker.vue'

const props = defineProps<{ booking: Booking; journey: BookingJourney }>()
const emit = defineEmits<{ chosen: [change: BookingChange | undefined]; next: [] }>()

const { t } = useI18n()
const mayPlan = useAccessStore().may('listAnyAlternatives')
const mode = ref<'route' | 'train'>(mayPlan && (props.journey.remedies || props.journey.legs.length > 1) ? 'route' : 'train')
const modes = computed(() => (['route', 'train'] as const).map((value) => ({ value, text: t(`c.counter.modes.${value}`) })))

const route = shallowRef<Alternative>()
const offer = shallowRef<Offer>()
const fare = ref('')
const fares = computed(() => fareChoiceOf(offer.value))
const tickets = changeableTickets(props.booking, props.journey)
const ticketIds = ref(tickets.map(({ ticket_id }) => ticket_id))

// The search for a train starts with the stations and date of the chosen tickets.
const start = computed(() => {
  const chosen = tickets.filter(({ ticket_id }) => ticketIds.value.includes(ticket_id))
  const [first, last] = [chosen[0], chosen.at(-1)]
  return first && last && { from: asPlace({ ...first.from, kind: 'station' }), to: asPlace({ ...last.to, kind: 'station' }), date: dayOf(first.departs_at ?? ''), class: first.class }
})
const startKey = computed(() => JSON.stringify(start.value))
watch([mode, startKey], () => (offer.value = undefined))
watch(fares, (now) => now.some(({ code }) => code === fare.value) || (fare.value = ''))

watchEffect(() => {
  if (mode.value === 'route') emit('chosen', route.value && { ticket_ids: route.value.change.ticket_ids, legs: route.value.change.legs })
  else emit('chosen', offer.value && { ticket_ids: ticketIds.value, legs: offer.value.rides.map((ride) => ({ ...legOf(ride), ...(fare.value && { product: fare.value }) })) })
})

const picker = useTemplateRef<{ focusDate: () => void }>('picker')
defineExpose({ focus: () => picker.value?.focusDate() })
</script>

<template>
  <div class="space-y-3">
    <UiSelect v-if="mayPlan" v-model="mode" :label="$t('c.counter.mode')" :options="modes" />
    <RoutePicker v-if="mode === 'route'" ref="picker" v-model="route" :booking-id="booking.booking_id" :journey="journey" @next="$emit('next')" />
    <template v-else>
      <TicketChoice v-model="ticketIds" :tickets="tickets" />
      <TripPicker v-if="start" ref="picker" :key="startKey" v-model="offer" :start="start" only-direct @next="$emit('next')" />
      <FareSelect v-if="fares.length" v-model="fare" :fares="fares" />
    </template>
  </div>
</template>
