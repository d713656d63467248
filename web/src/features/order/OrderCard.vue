<script setup lang="ts">
import { computed } from 'vue'
import type { Order } from '@/api/types'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { orderLegs } from './orderLegs'
import StatusBadge from './StatusBadge.vue'

const { order } = defineProps<{ order: Order }>()

const legs = computed(() => orderLegs(order))
const people = computed(() => [...new Set(order.tickets.map(({ passenger }) => passenger.name))].join(' · '))
</script>

<template>
  <RouterLink
    :to="{ name: 'order', params: { id: order.order_id } }"
    class="card block p-4 transition-colors hover:border-rail sm:p-5"
  >
    <div class="flex items-start justify-between gap-3">
      <div class="min-w-0 space-y-1">
        <p v-for="leg in legs" :key="leg.leg" class="text-lg">
          <span class="inline-block font-semibold">{{ placeName(leg.from) }}</span>
          <span aria-hidden="true" class="mx-2 text-rail">→</span>
          <span class="me-3 inline-block font-semibold">{{ placeName(leg.to) }}</span>
          <span class="inline-block text-base text-muted">
            {{ leg.service }}
            <template v-if="leg.departs_at"> · {{ dayText(dayOf(leg.departs_at)) }} {{ clockTime(leg.departs_at) }}</template>
          </span>
          <span
            v-if="leg.news"
            class="ms-2 inline-block rounded-full px-2 py-0.5 text-sm font-medium"
            :class="leg.news === 'cancelled' ? 'bg-danger-soft text-danger' : 'bg-warn-soft text-warn'"
          >
            {{ $t(`leg.badges.${leg.news}`) }}
          </span>
        </p>
        <p class="text-muted">{{ people }}</p>
        <p class="text-sm text-muted">{{ $t('order.reference') }} <span class="font-mono tracking-wider">{{ order.reference }}</span></p>
      </div>
      <div class="text-end">
        <StatusBadge :status="order.status" />
        <p class="mt-2 text-lg font-semibold">{{ money(order.total) }}</p>
      </div>
    </div>
  </RouterLink>
</template>
