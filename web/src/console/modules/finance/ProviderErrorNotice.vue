<script setup lang="ts">
// A pointer to the provider errors, for pages whose failures they may explain.
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import { financeApi } from './api'

const access = useAccessStore()
const errors = useResource(async (signal) => (access.may('listServiceFailures') ? (await financeApi.providerErrors(signal)).failures.length : 0))
</script>

<template>
  <UiNotice v-if="errors.data" tone="warn">
    {{ $t('c.finance.providers.notice', { count: errors.data }, errors.data) }}
    <RouterLink to="/payouts/provider-errors" class="underline underline-offset-3">{{ $t('c.finance.providers.show') }}</RouterLink>
  </UiNotice>
</template>
