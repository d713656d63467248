<script setup lang="ts">
// What a change costs or gives back in total.
import type { Quote } from '@/api/types'
import { money } from '@/i18n/format'

defineProps<{ quote: Pick<Quote, 'to_pay' | 'to_return'> }>()
</script>

<template>
  <p class="font-semibold">
    <template v-if="quote.to_pay.amount">{{ $t('change.pay', { amount: money(quote.to_pay) }) }}</template>
    <template v-else-if="quote.to_return.amount">{{ $t('change.return', { amount: money(quote.to_return) }) }}</template>
    <template v-else>{{ $t('change.free') }}</template>
  </p>
</template>
