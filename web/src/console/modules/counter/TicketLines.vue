<script setup lang="ts">
// The tickets of an order, a line each.
import type { Ticket } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import StatusTag from '../../ui/StatusTag.vue'

defineProps<{ tickets: Ticket[] }>()
const className = useClassName()
const placeText = usePlaceText()
</script>

<template>
  <ul class="-my-2 divide-y divide-line">
    <li v-for="ticket in tickets" :key="ticket.ticket_id" class="flex items-start justify-between gap-4 py-2">
      <div class="min-w-0 wrap-anywhere">
        <p class="font-medium">{{ ticket.service }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}</p>
        <p v-if="ticket.departs_at">{{ dayText(dayOf(ticket.departs_at), 'long') }} {{ clockTime(ticket.departs_at) }}</p>
        <p class="text-muted">
          {{ ticket.passenger.name }} · {{ $t(`passenger.types.${ticket.passenger.type}`) }} · {{ className({ name: ticket.class_name, name_en: ticket.class_name_en }) }} · {{ placeText(ticket) }}
        </p>
      </div>
      <div class="text-end">
        <p class="font-semibold">{{ money(ticket.price) }}</p>
        <StatusTag v-if="ticket.status === 'REFUNDED' || ticket.status === 'CHANGED'">{{ $t(`order.status.${ticket.status}`) }}</StatusTag>
      </div>
    </li>
  </ul>
</template>
