<script setup lang="ts">
// Tickets, a line each. With their `booking`, each says what its refund and change cost.
import type { Booking, Ticket } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { actionsOf } from '@/features/itinerary/openTickets'
import { ticketTypeName } from '@/features/passenger/passengerTypes'
import TicketProducts from '@/features/product/TicketProducts.vue'
import ActionTerms from '@/features/terms/ActionTerms.vue'
import { asItRuns } from '@/features/ticket/asItRuns'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import StatusTag from '../../ui/StatusTag.vue'

defineProps<{ tickets: Ticket[]; booking?: Booking }>()
const className = useClassName()
const placeText = usePlaceText()
</script>

<template>
  <ul class="-my-2 divide-y divide-line">
    <li v-for="ticket in tickets" :key="ticket.ticket_id" class="flex items-start justify-between gap-4 py-2">
      <div class="min-w-0 wrap-anywhere">
        <p class="font-medium">{{ asItRuns(ticket).service }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}</p>
        <p v-if="ticket.expected_departs_at">{{ dayText(dayOf(ticket.expected_departs_at), 'long') }} {{ clockTime(ticket.expected_departs_at) }}</p>
        <p class="text-muted">
          <template v-if="ticket.passenger.name">{{ ticket.passenger.name }} · </template>{{ ticketTypeName(ticket) }}
          <template v-if="ticket.class !== 'seat'"> · {{ className({ name: ticket.class_name, name_en: ticket.class_name_en }) }}</template>
          <template v-if="ticket.place !== 'lap'"> · {{ placeText(ticket) }}</template>
        </p>
        <TicketProducts :ticket="ticket" class="mt-1" />
        <ActionTerms v-if="booking && actionsOf(booking, ticket)" :actions="actionsOf(booking, ticket)!" class="mt-1 print:hidden" />
      </div>
      <div class="text-end">
        <p class="font-semibold">{{ money(ticket.price) }}</p>
        <StatusTag v-if="ticket.status !== 'TICKETED'">{{ $t(`c.orders.statuses.${ticket.status}`) }}</StatusTag>
        <StatusTag v-else-if="ticket.checked_in" tone="good">{{ $t('ticket.checkedIn') }}</StatusTag>
      </div>
    </li>
  </ul>
</template>
