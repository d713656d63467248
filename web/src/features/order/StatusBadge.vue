<script setup lang="ts">
import { productText as pt } from '@/features/product/productText'
import type { BookingSummary } from '@/features/trip/bookingSummary'

defineProps<{ status: BookingSummary['status']; isCard?: boolean }>()

const looks: Partial<Record<BookingSummary['status'], string>> = {
  INIT: 'bg-warn-soft text-warn',
  RESERVED: 'bg-warn-soft text-warn',
  unconfirmed: 'bg-warn-soft text-warn',
  PAID: 'bg-warn-soft text-warn',
  TICKETED: 'bg-rail-soft text-rail-deep',
  partlyRefunded: 'bg-rail-soft text-rail-deep',
}
</script>

<template>
  <span class="inline-block rounded-full px-3 py-1 text-sm font-medium whitespace-nowrap" :class="looks[status] ?? 'bg-line/60 text-ink'">
    {{ isCard && status === 'TICKETED' ? pt('card.status.paid') : $t(`order.status.${status}`) }}
  </span>
</template>
