<script setup lang="ts">
import { money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import StatTile from '../../ui/StatTile.vue'
import { percentText, type Reseller } from './api'

defineProps<{ reseller: Reseller }>()
</script>

<template>
  <UiNotice v-if="!reseller.active" tone="warn">{{ $t('c.resellers.suspendedText') }}</UiNotice>
  <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
    <StatTile :label="$t('c.resellers.available')" :value="money(reseller.available)" />
    <StatTile :label="$t('c.resellers.balance')" :value="money(reseller.balance)" />
    <StatTile :label="$t('c.resellers.creditLimit')" :value="money(reseller.credit_limit)" />
    <StatTile :label="$t('c.resellers.commission')" :value="percentText(reseller.commission_rate)" />
  </div>
</template>
