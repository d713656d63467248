<script setup lang="ts">
import { computed } from 'vue'
import type { Order } from '@/api/types'
import { isUnpaid } from '@/features/order/orderLegs'
import StatusBadge from '@/features/order/StatusBadge.vue'
import { clockTime, money } from '@/i18n/format'
import { directionsOf } from './directions'
import { remainderOf } from './remainder'
import TripLeg from './TripLeg.vue'
import TripTimes from './TripTimes.vue'

const { order } = defineProps<{ order: Order; upcoming: boolean }>()

const remainder = computed(() => remainderOf(order))
const wishes = computed(() => (order.legs.length ? [] : (order.waits_for?.wishes ?? [])))
const names = computed(() => {
  const tickets = order.tickets.filter(({ status }) => !remainder.value || status === 'TICKETED')
  return [...new Set(tickets.map(({ passenger }) => passenger.name))].join(' · ')
})
</script>

<template>
  <RouterLink
    :to="{ name: 'order', params: { id: order.order_id } }"
    class="card block overflow-hidden transition-colors hover:border-rail"
    :class="{ 'border-stripe': isUnpaid(order) || order.status === 'PAID' }"
  >
    <p v-if="order.hold_expires_at" class="flex justify-between gap-3 bg-stripe px-4 py-2 font-semibold text-on-stripe sm:px-5">
      {{ $t('trip.payBy', { amount: money(order.due ?? order.total), time: clockTime(order.hold_expires_at) }) }}
      <span aria-hidden="true">›</span>
    </p>
    <p v-else-if="order.status === 'PAID'" class="bg-warn-soft px-4 py-2 font-semibold text-warn sm:px-5">{{ $t('trip.waiting') }}</p>
    <div class="space-y-4 p-4 sm:px-5">
      <template v-for="{ name, legs } in directionsOf(order.legs)" :key="name ?? ''">
        <TripLeg v-for="leg in legs" :key="leg.leg" :order="order" :leg="leg" :label="name && $t(`trip.${name}`)" :upcoming="upcoming" />
      </template>
      <div v-if="wishes[0]">
        <TripTimes :ride="wishes[0]" />
        <p v-if="wishes.length > 1" class="mt-1 text-sm text-muted">{{ $t('trip.otherChoices', { count: wishes.length - 1 }, wishes.length - 1) }}</p>
      </div>
    </div>
    <div class="flex items-end justify-between gap-3 border-t border-dashed border-line-strong px-4 py-3 sm:px-5">
      <div class="min-w-0 text-sm text-muted">
        <p class="wrap-anywhere">{{ names }}</p>
        <p v-if="remainder">{{ $t('trip.ticketsLeft', { left: remainder.left, total: remainder.total }) }}</p>
        <p v-if="order.refunded.amount">{{ $t('order.refunded', { amount: money(order.refunded) }) }}</p>
        <p>{{ $t('trip.reference') }} <span class="font-mono font-semibold tracking-wider text-ink">{{ order.reference }}</span></p>
      </div>
      <div class="shrink-0 text-end">
        <StatusBadge :order="order" />
        <p class="mt-1 font-semibold">{{ money(remainder?.value ?? order.total) }}</p>
      </div>
    </div>
  </RouterLink>
</template>
