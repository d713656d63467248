<script setup lang="ts">
// What the signed-in reseller can still sell for.
import { money } from '@/i18n/format'
import { useResource } from '../../composables/useResource'
import { resellerApi } from './api'

const account = useResource(resellerApi.own)

defineExpose({ reload: account.reload })
</script>

<template>
  <RouterLink v-if="account.data" to="/reseller" class="link" data-amount="available">{{ $t('c.resellers.availableAmount', { amount: money(account.data.available) }) }}</RouterLink>
</template>
