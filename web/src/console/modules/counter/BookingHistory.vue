<script setup lang="ts">
// The money of a booking, and its orders if it has several.
import { computed } from 'vue'
import type { Booking } from '@/api/types'
import MoneyHistory from '@/features/itinerary/MoneyHistory.vue'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import type { TimelineEntry } from '../orders/api'
import OrderStatusTag from '../orders/OrderStatusTag.vue'
import { tagStatus } from '../orders/orderText'
import { isReissued } from './bookingState'

const { entries } = defineProps<{ booking: Booking; entries?: TimelineEntry[] }>()
const fundsPaidAt = computed(() => entries?.filter(({ kind, method }) => kind === 'paid' && method === 'balance').map(({ at }) => at))
const format = useFormat()
</script>

<template>
  <PageSection v-if="booking.money.history.length" :heading="$t('c.counter.history.money')"><MoneyHistory :booking="booking" :funds-paid-at="fundsPaidAt" /></PageSection>
  <PageSection v-if="booking.orders.length > 1" :heading="$t('c.counter.history.orders')">
    <ol class="-my-2 divide-y divide-line">
      <li v-for="order in booking.orders" :key="order.order_id" class="flex items-start justify-between gap-4 py-2">
        <div class="min-w-0 wrap-anywhere">
          <p><span class="font-mono font-medium">{{ order.reference }}</span> · {{ order.legs.map(({ service }) => service).join(', ') }}</p>
          <p class="text-sm text-muted">{{ format.dateTime(order.created_at) }}</p>
          <p v-if="order.replaces" class="text-sm text-muted">{{ $t(order.replaces.extras_only ? 'c.orders.summary.replacesExtras' : 'c.orders.summary.replaces') }} <span class="font-mono">{{ order.replaces.reference }}</span></p>
        </div>
        <div class="text-end">
          <p>{{ money(order.total) }}</p>
          <StatusTag v-if="order.status === 'CHANGED' && order.tickets.every((ticket) => isReissued(booking, ticket))">{{ $t('c.orders.reissued') }}</StatusTag>
          <OrderStatusTag v-else :status="tagStatus(order)" />
        </div>
      </li>
    </ol>
  </PageSection>
</template>
