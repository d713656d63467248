<script setup lang="ts">
import type { BoardingTicket } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { usePlaceText } from '@/features/ticket/placeText'
import { placeName } from '@/i18n/placeName'

defineProps<{ tickets: readonly BoardingTicket[] }>()

const className = useClassName()
const placeText = usePlaceText()
</script>

<template>
  <div class="card px-2 py-1 sm:px-4">
    <table class="w-full text-start">
      <thead class="text-sm text-muted">
        <tr>
          <th scope="col" class="w-1/2">{{ $t('staff.boarding.place') }}</th>
          <th scope="col">{{ $t('staff.boarding.journey') }}</th>
          <th scope="col">{{ $t('staff.boarding.gate') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="ticket in tickets" :key="ticket.ticket_id" class="border-t border-line">
          <td>
            <span class="font-medium">{{ placeText(ticket) }}</span>
            <span class="block text-sm text-muted">{{ className(ticket) }} · {{ $t(`passenger.types.${ticket.passenger_type}`) }}</span>
            <span v-if="ticket.test" class="block text-sm font-medium text-warn">{{ $t('ticket.test') }}</span>
          </td>
          <td class="break-keep">
            <template v-if="ticket.from && ticket.to">{{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}</template>
          </td>
          <td :class="ticket.checked_in ? 'text-rail' : 'text-muted'">
            {{ ticket.checked_in ? $t('ticket.checkedIn') : '–' }}
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
th,
td {
  padding: 0.5rem;
  font-weight: inherit;
  text-align: start;
}
</style>
