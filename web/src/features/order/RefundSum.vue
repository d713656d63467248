<script setup lang="ts">
// What a quoted refund brings, without the part that the buyer has from a reversal.
import type { Money } from '@/api/types'
import { money } from '@/i18n/format'

defineProps<{ quote: { to_return: Money; already_returned?: Money }; asCredit: boolean }>()
</script>

<template>
  <p v-if="quote.already_returned" class="text-muted">{{ $t('order.alreadyReturned', { amount: money(quote.already_returned) }) }}</p>
  <p class="text-lg font-semibold">
    {{ $t(asCredit ? 'product.refund.credit' : 'ticket.refundSum', { amount: money({ ...quote.to_return, amount: quote.to_return.amount - (quote.already_returned?.amount ?? 0) }) }) }}
  </p>
</template>
