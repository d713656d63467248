<script setup lang="ts">
// An unpaid order in brief: its trains, the amount due and the deadline.
import type { Order } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { nameOf } from '@/features/product/productText'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

defineProps<{ order: Order }>()
</script>

<template>
  <div>
    <p v-if="order.card">{{ nameOf(order.card) }}</p>
    <p v-for="(leg, index) in order.waits_for?.wishes.slice(0, 1) ?? order.legs" :key="index">
      <template v-if="leg.departs_at">{{ dayText(dayOf(leg.departs_at)) }} {{ clockTime(leg.departs_at) }} ·</template>
      {{ serviceTitle(leg) }} · {{ placeName(leg.from) }} → {{ placeName(leg.to) }}
    </p>
    <p v-if="order.due && order.hold_expires_at">{{ $t('hold.due', { amount: money(order.due), time: clockTime(order.hold_expires_at) }) }}</p>
  </div>
</template>
