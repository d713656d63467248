<script setup lang="ts">
import { computed } from 'vue'
import type { Ticket } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { usePlaceText } from './placeText'

const { tickets } = defineProps<{ tickets: readonly Ticket[] }>()
const chosen = defineModel<string[]>({ required: true })

const placeText = usePlaceText()
const rideText = ({ from, to, departs_at }: Ticket): string => [`${placeName(from)} → ${placeName(to)}`, departs_at && dayText(dayOf(departs_at))].filter(Boolean).join(' · ')
const hasSeveralRides = computed(() => new Set(tickets.map(rideText)).size > 1)
</script>

<template>
  <ul class="divide-y divide-line">
    <li v-for="ticket in tickets" :key="ticket.ticket_id">
      <label class="flex min-h-14 cursor-pointer items-center gap-3 py-1">
        <input v-model="chosen" type="checkbox" :value="ticket.ticket_id" class="size-5 shrink-0 accent-rail" />
        <span class="min-w-0 grow">
          <span class="font-medium">{{ ticket.passenger.name }}</span>
          <span v-if="hasSeveralRides" class="block text-sm text-muted">{{ rideText(ticket) }}</span>
          <span class="block text-sm text-muted">{{ serviceTitle(ticket) }} · {{ placeText(ticket) }}</span>
        </span>
        <span class="font-medium">{{ money(ticket.price) }}</span>
      </label>
    </li>
  </ul>
</template>
