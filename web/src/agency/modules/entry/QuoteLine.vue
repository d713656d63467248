<script setup lang="ts">
// What a task costs, and what it leaves of the balance.
import { computed } from 'vue'
import { useMembership } from '@/agency/shared/membership'
import { ledgerAmount } from '@/agency/shared/ledgerMoney'
import type { Quote } from './api'

const { quote } = defineProps<{ quote: Quote }>()
const membership = useMembership()

// In the ledger's unit, so that sums are exact.
const units = (amount = '0'): number => Math.round(Number(amount) * 10_000)
const after = computed(() => units(membership.data?.balance ?? quote.balance) - (units(quote.fee) + units(quote.fare_most)) * quote.times)
const isShort = computed(() => after.value + units(membership.data?.credit) < 0)
</script>

<template>
  <p class="flex flex-wrap gap-x-4 text-muted">
    <span>
      {{ $t('a.entry.quote.fee') }} <b class="text-ink">{{ ledgerAmount(quote.fee) }}{{ quote.times > 1 ? ` × ${quote.times}` : '' }}</b>
    </span>
    <span v-if="units(quote.fare_most) > 0">
      {{ $t('a.entry.quote.fare') }} <b class="text-ink">{{ ledgerAmount(quote.fare_most) }}</b>
    </span>
    <span>
      {{ $t('a.entry.quote.after') }} <b :class="isShort ? 'text-danger' : 'text-ink'">{{ ledgerAmount(after / 10_000) }}</b>
    </span>
    <b v-if="quote.fare_charged_later" class="text-ink">{{ $t('a.entry.quote.fareLater') }}</b>
    <RouterLink v-if="isShort" to="/billing?own=1&recharge=1" class="link">{{ $t('a.entry.quote.topUp') }}</RouterLink>
  </p>
</template>
