<script setup lang="ts">
// Bookings that get no message, with the numbers to call.
import type { Schemas } from '@/api/types'
import UiNotice from '@/ui/UiNotice.vue'
import OrderLink from './OrderLink.vue'

defineProps<{ bookings: Schemas['UnreachableBooking'][]; truncated?: boolean; labelOf?: (departureId: string) => string | undefined }>()
</script>

<template>
  <UiNotice v-if="bookings.length || truncated" tone="warn">
    <p v-if="bookings.length" class="font-semibold">{{ $t('c.departures.unreachable.heading', bookings.length) }}</p>
    <ul v-if="bookings.length" class="max-h-40 overflow-y-auto" tabindex="0">
      <li v-for="each in bookings" :key="each.order_id" class="py-0.5">
        <template v-if="labelOf">{{ labelOf(each.departure_id) }} · </template>
        <OrderLink :order="each" target="_blank" /> ·
        <a v-if="each.phone" :href="`tel:${each.phone}`" class="link">{{ each.phone }}</a>
        <template v-else>{{ $t('c.departures.unreachable.noPhone') }}</template>
        · {{ $t('c.departures.unreachable.passengers', each.passengers) }} · {{ $t(`c.departures.unreachable.reasons.${each.reason}`) }}
      </li>
    </ul>
    <p v-if="truncated">{{ $t('c.departures.unreachable.truncated') }}</p>
  </UiNotice>
</template>
