<script setup lang="ts">
// How much of a refund goes where. `reseller` names the one that sold the booking.
import { money } from '@/i18n/format'
import { agencyFunds, agencyShare, shareName, type RefundShare } from './refundShare'

defineProps<{ shares?: readonly RefundShare[]; reseller?: string; isCollected?: boolean }>()
</script>

<template>
  <div v-if="shares?.length" class="space-y-1 text-sm" data-refund-shares>
    <p class="font-medium">{{ $t('order.refundTo.heading') }}</p>
    <p v-for="(share, index) in shares" :key="index" class="flex justify-between gap-3">
      <span class="min-w-0 wrap-anywhere text-muted">{{ reseller && share.tender?.code === agencyFunds ? $t('order.refundTo.reseller', { name: reseller }) : shareName(share, $t) }}</span>
      <span>{{ money(share.amount) }}</span>
    </p>
    <p v-if="reseller && agencyShare(shares)" class="wrap-anywhere">{{ $t(isCollected ? 'order.refundTo.collected' : 'order.refundTo.collect', { name: reseller }) }}</p>
  </div>
</template>
