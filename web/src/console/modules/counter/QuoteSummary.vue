<script setup lang="ts">
import type { Quote } from '@/api/types'
import { agencyFunds, shareName } from '@/features/order/refundShare'
import { stillToReturn } from '@/features/order/stillToReturn'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'

defineProps<{ quote: Quote; alreadyDue?: string; reseller?: string }>()
const access = useAccessStore()
</script>

<template>
  <dl class="grid grid-cols-[1fr_auto] items-baseline gap-1 rounded-lg bg-paper px-4 py-3 [&_dd]:text-end">
    <template v-if="quote.used">
      <dt class="text-muted">{{ $t('c.counter.card.used') }}</dt>
      <dd>{{ money(quote.used) }}</dd>
    </template>
    <dt class="text-muted">{{ $t('c.counter.fee') }}</dt>
    <dd>{{ money(quote.fee) }}</dd>
    <template v-if="quote.lost_discount">
      <dt class="text-muted">{{ $t('c.counter.lostDiscount') }}</dt>
      <dd>{{ money(quote.lost_discount) }}</dd>
    </template>
    <template v-if="quote.returned_discount">
      <dt class="text-muted">{{ $t('c.counter.returnedDiscount') }}</dt>
      <dd>{{ money(quote.returned_discount) }}</dd>
    </template>
    <template v-if="quote.already_returned">
      <dt class="text-muted">{{ $t('c.counter.alreadyReturned') }}</dt>
      <dd>{{ money(quote.already_returned) }}</dd>
    </template>
    <dt class="font-medium">{{ $t(quote.to_pay.amount ? 'c.counter.toPay' : 'c.counter.toReturn') }}</dt>
    <dd class="text-xl font-semibold" data-amount="quote">{{ money(quote.to_pay.amount ? quote.to_pay : stillToReturn(quote)) }}</dd>
    <template v-for="(share, index) in quote.already_returned ? [] : quote.refunded_to" :key="index">
      <dt class="ps-4 wrap-anywhere text-muted">{{ reseller && share.tender?.code === agencyFunds && !access.isReseller ? $t('c.resellers.collectsAt', { name: reseller }) : shareName(share, $t) }}</dt>
      <dd>{{ money(share.amount) }}</dd>
    </template>
    <template v-if="alreadyDue">
      <dt class="text-muted">{{ $t('c.counter.alreadyDue') }}</dt>
      <dd>{{ alreadyDue }}</dd>
    </template>
  </dl>
</template>
