<script setup lang="ts">
import { computed } from 'vue'
import { Wallet } from '@lucide/vue'
import { useMembership } from '../../shared/membership'
import { ledgerAmount } from '../../shared/ledgerMoney'

const membership = useMembership()
const member = computed(() => (membership.data?.status === 'active' ? membership.data : undefined))
const isLow = computed(() => Number(member.value?.balance) < Number(member.value?.low_balance))
</script>

<template>
  <RouterLink
    v-if="member"
    to="/billing?own=1"
    class="order-2 inline-flex min-h-9 shrink-0 items-center gap-1.5 rounded-full px-2.5 text-sm font-medium whitespace-nowrap"
    :class="isLow ? 'bg-warn-soft text-warn' : 'bg-rail-soft text-rail-deep'"
  >
    <Wallet class="size-4 max-sm:hidden" aria-hidden="true" />
    <span class="sr-only">{{ $t(isLow ? 'a.billing.lowBalance' : 'a.billing.balance') }}</span>
    {{ ledgerAmount(member.balance) }}
  </RouterLink>
</template>
