<script setup lang="ts">
// The pages behind the sign-in. Each gets the polled state as a prop.
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { pollProblem, state, usePolling } from '../state'

usePolling()
</script>

<template>
  <UiNotice v-if="pollProblem" tone="danger" class="mb-4">{{ $t('w.app.offline') }}</UiNotice>
  <RouterView v-if="state" v-slot="{ Component, route }">
    <component :is="Component" :key="route.fullPath" :state="state" />
  </RouterView>
  <UiLoading v-else-if="!pollProblem" :label="$t('common.loading')" />
</template>
