<script setup lang="ts">
import { computed } from 'vue'
import type { Order, OrderStatus } from '@/api/types'
import { remainderOf } from '@/features/trip/remainder'

const { order } = defineProps<{ order: Order }>()

const looks: Partial<Record<OrderStatus, string>> = {
  INIT: 'bg-warn-soft text-warn',
  RESERVED: 'bg-warn-soft text-warn',
  PAID: 'bg-warn-soft text-warn',
  TICKETED: 'bg-rail-soft text-rail-deep',
}
const textKey = computed(() => `order.status.${remainderOf(order)?.cause ?? order.status}`)
</script>

<template>
  <span class="inline-block rounded-full px-3 py-1 text-sm font-medium whitespace-nowrap" :class="looks[order.status] ?? 'bg-line/60 text-ink'">
    {{ $t(textKey) }}
  </span>
</template>
