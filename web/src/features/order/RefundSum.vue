<script setup lang="ts">
// What a quoted refund brings, without the part that the buyer has from a reversal.
import type { Money } from '@/api/types'
import { money } from '@/i18n/format'
import { stillToReturn } from './stillToReturn'

defineProps<{ quote: { to_return: Money; already_returned?: Money }; asCredit: boolean }>()
</script>

<template>
  <p v-if="quote.already_returned" class="text-muted">{{ $t('order.alreadyReturned', { amount: money(quote.already_returned) }) }}</p>
  <p class="text-lg font-semibold">
    {{ $t(asCredit ? 'product.refund.credit' : 'ticket.refundSum', { amount: money(stillToReturn(quote)) }) }}
  </p>
</template>
