<script setup lang="ts">
// All tickets of a booking, leg by leg, the current ones first. Names and documents are masked until they are asked for.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking, Order, Passengers, Ticket } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useClassName } from '@/composables/useClassName'
import { isLive } from '@/features/itinerary/bookingTickets'
import { actionsOf } from '@/features/itinerary/openTickets'
import { ticketTypeName } from '@/features/passenger/passengerTypes'
import TicketProducts from '@/features/product/TicketProducts.vue'
import ActionTerms from '@/features/terms/ActionTerms.vue'
import { asItRuns } from '@/features/ticket/asItRuns'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { isReissued } from '../counter/bookingState'
import { ordersApi } from './api'
import CorrectionButton from './CorrectionButton.vue'
import { departureTime, statusTones } from './orderText'

const { booking } = defineProps<{ booking: Booking }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const className = useClassName()
const placeText = usePlaceText()

const revealed = shallowRef<Passengers['passengers']>()
const mayReveal = computed(() => !revealed.value && access.may('getPassengers'))
const { run: reveal, pending, problem } = useAsyncAction(async () => (revealed.value = (await ordersApi.passengers(booking.booking_id)).passengers))

async function correctName(orderId: string, { ticket_id }: Ticket, name: string): Promise<string> {
  await ordersApi.correctName(orderId, { ticket_id, name })
  if (revealed.value) await reveal()
  emit('changed')
  return t('c.orders.correct.name.done')
}

const withPerson = (ticket: Ticket) => ({ ...ticket, actions: actionsOf(booking, ticket), person: revealed.value?.find(({ ticket_id }) => ticket_id === ticket.ticket_id) ?? ticket.passenger })
const legsOf = (order: Order) =>
  order.legs.map((leg) => {
    const tickets = order.tickets.filter((ticket) => ticket.leg === leg.leg).map(withPerson)
    const isFree = leg.fee_free && tickets.some(({ actions }) => actions?.refund.allowed)
    return { ...asItRuns(leg), sold: leg, orderId: order.order_id, reference: order.reference, tickets, isCurrent: tickets.some(isLive), isFree }
  })
const legs = computed(() => booking.orders.flatMap(legsOf).sort((a, b) => Number(b.isCurrent) - Number(a.isCurrent) || Date.parse(a.sold.departs_at ?? '') - Date.parse(b.sold.departs_at ?? '')))
</script>

<template>
  <PageSection :heading="$t('c.orders.tickets.heading')" :description="mayReveal ? $t('c.orders.tickets.logged') : undefined" flush>
    <template v-if="mayReveal" #actions>
      <UiButton :pending="pending" @click="reveal()">{{ $t('c.orders.tickets.reveal') }}</UiButton>
    </template>
    <UiProblem :problem="problem" class="m-3" />
    <div v-for="leg in legs" :key="leg.reference + leg.sold.leg" class="border-b border-line last:border-0">
      <h3 class="flex flex-wrap items-center gap-x-3 gap-y-1 bg-paper px-4 py-2">
        <RouterLink v-if="access.may('getDepartureChart')" :to="`/departures/${leg.sold.departure_id}`" class="link font-semibold">{{ leg.service }}</RouterLink>
        <span v-else class="font-semibold">{{ leg.service }}</span>
        <span class="font-medium">{{ placeName(leg.from) }} → {{ placeName(leg.to) }}</span>
        <span v-if="leg.arrives_at" class="text-muted">{{ departureTime(leg.departs_at) }}–{{ clockTime(leg.arrives_at) }}</span>
        <StatusTag v-if="leg.isFree" tone="good">{{ $t('c.orders.tickets.feeFree') }}</StatusTag>
        <span v-if="booking.orders.length > 1" class="ms-auto font-mono text-sm text-muted">{{ leg.reference }}</span>
      </h3>
      <ul class="divide-y divide-line">
        <li v-for="ticket in leg.tickets" :key="ticket.ticket_id" class="grid grid-cols-[minmax(0,1fr)_auto] gap-x-4 gap-y-1 px-4 py-3 sm:grid-cols-[minmax(0,3fr)_minmax(0,2fr)_auto]">
          <div class="wrap-anywhere">
            <span class="font-medium">{{ ticket.person.name || $t('c.counter.noName') }}</span>
            <span class="text-muted"> · {{ ticketTypeName(ticket) }}</span>
            <p v-if="ticket.person.document_type" class="text-sm text-muted">
              {{ $t(`passenger.documents.${ticket.person.document_type}`) }} {{ ticket.person.document_number }}
            </p>
            <CorrectionButton v-if="isLive(ticket) && access.may('correctPassengerName')" what="name" :current="ticket.person.name" :save="(name) => correctName(leg.orderId, ticket, name)" />
          </div>
          <div class="max-sm:order-1 max-sm:col-span-2">
            {{ placeText(ticket) }}
            <span v-if="ticket.class !== 'seat'" class="text-sm text-muted max-sm:ms-1 sm:block">{{ className({ name: ticket.class_name, name_en: ticket.class_name_en }) }}</span>
          </div>
          <div class="min-w-20 text-end">
            <p class="font-medium">{{ money(ticket.price) }}</p>
            <StatusTag :tone="statusTones[ticket.status]">
              {{ ticket.checked_in && ticket.status === 'TICKETED' ? $t('ticket.checkedIn') : isReissued(booking, ticket) ? $t('c.orders.reissued') : $t(`ticket.status.${ticket.status}`) }}
            </StatusTag>
          </div>
          <TicketProducts :ticket="ticket" class="order-2 col-span-full" />
          <ActionTerms v-if="ticket.actions" :actions="ticket.actions" class="order-2 col-span-full" />
          <p class="order-2 col-span-full text-xs wrap-anywhere text-muted">{{ $t('c.orders.tickets.number') }} <span class="font-mono">{{ ticket.ticket_id }}</span></p>
        </li>
      </ul>
    </div>
  </PageSection>
</template>
