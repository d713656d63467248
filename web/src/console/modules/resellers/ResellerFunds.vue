<script setup lang="ts">
// What the signed-in reseller can still sell for, or that it is suspended.
import { money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import { resellerApi } from './api'

const account = useResource(resellerApi.own)

defineExpose({ reload: account.reload })
</script>

<template>
  <UiNotice v-if="account.data?.active === false" tone="warn">{{ $t('c.resellers.suspendedText') }}</UiNotice>
  <RouterLink v-else-if="account.data" to="/reseller" class="link" data-amount="available">{{ $t('c.resellers.availableAmount', { amount: money(account.data.available) }) }}</RouterLink>
  <RouterLink v-if="account.data?.refunds_owed.amount" to="/reseller" class="link">{{ $t('c.resellers.owedTotal', { amount: money(account.data.refunds_owed) }) }}</RouterLink>
</template>
