<script setup lang="ts">
// A card for the booking, and one for each passenger or ticket.
import StatusTag from '@/console/ui/StatusTag.vue'
import CopyButton from '@/console/ui/CopyButton.vue'
import type { Booking } from './booking'
import JsonValue from './JsonValue.vue'
import { isEmpty } from './resultShape'
import TripTable from './TripTable.vue'
import { useFieldText } from './useFieldText'

defineProps<{ booking: Booking }>()
const text = useFieldText()
</script>

<template>
  <dl v-if="booking.pnr || !isEmpty(booking.figures)" class="flex flex-wrap gap-x-8 gap-y-2 rounded-xl bg-rail-soft px-4 py-3 wrap-anywhere">
    <div v-if="booking.pnr">
      <dt class="text-sm">{{ text.label('pnr') }}</dt>
      <dd class="flex min-h-9 items-center font-mono text-xl font-semibold">{{ booking.pnr }}<CopyButton :text="booking.pnr" name="PNR" /></dd>
    </div>
    <div v-for="(value, key) in booking.status ? { status: booking.status, ...booking.figures } : booking.figures" :key="key">
      <dt class="text-sm">{{ text.label(key) }}</dt>
      <dd class="flex min-h-9 items-center text-lg font-semibold">{{ text.value(key, value) }}</dd>
    </div>
  </dl>
  <ul v-if="booking.tickets.length" :aria-label="$t('a.tasks.result.cards')" class="grid grid-cols-[repeat(auto-fill,minmax(min(16rem,100%),1fr))] gap-3">
    <li v-for="(ticket, index) in booking.tickets" :key="index" class="space-y-1 rounded-xl border border-line px-4 py-3 wrap-anywhere">
      <p class="flex items-center justify-between gap-2 text-sm text-muted">
        {{ $t(ticket.number ? 'a.tasks.result.ticket' : 'a.tasks.result.passenger') }}
        <StatusTag v-if="ticket.status">{{ text.value('status', ticket.status) }}</StatusTag>
      </p>
      <p v-if="ticket.name" class="text-lg font-semibold">{{ ticket.name }}</p>
      <p v-if="ticket.number" class="flex items-center font-mono font-semibold">{{ ticket.number }}<CopyButton :text="ticket.number" :name="text.label('ticketno')" /></p>
      <TripTable v-if="ticket.trip" :trips="[{ ...ticket.trip, rest: {} }]" :label="ticket.trip.number" />
      <JsonValue v-if="!isEmpty(ticket.rest)" :value="ticket.rest" :label="ticket.name || ticket.number" class="text-sm" />
    </li>
  </ul>
</template>
