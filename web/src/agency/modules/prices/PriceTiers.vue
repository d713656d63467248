<script setup lang="ts">
import { useFormat } from '@/console/composables/useFormat'
import { ledgerAmount } from '../../shared/ledgerMoney'
import type { PriceRule } from './api'

defineProps<{ tiers: PriceRule['tiers'] }>()

const format = useFormat()
</script>

<template>
  <span v-for="{ from, fee } in tiers" :key="from" class="block" :class="{ 'text-sm text-muted': from > 0 }">
    {{ from > 0 ? $t('a.prices.tier', { count: format.number(from), fee: ledgerAmount(fee) }) : ledgerAmount(fee) }}
  </span>
</template>
