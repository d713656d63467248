<script setup lang="ts">
// The line of a price summary that says what a promo code took off.
import type { Money } from '@/api/types'
import { money } from '@/i18n/format'

defineProps<{ code: string; discount: Money }>()
</script>

<template>
  <p class="flex justify-between gap-3 text-sm text-rail-deep">
    <span class="min-w-0 wrap-anywhere">{{ $t('promo.discount', { code }) }}</span>
    <span class="whitespace-nowrap tabular-nums">−{{ money(discount) }}</span>
  </p>
</template>
