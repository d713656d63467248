<script setup lang="ts">
// Scans that wait to be merged.
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useOfflineStore } from './offlineStore'

const { t } = useI18n()
const offline = useOfflineStore()
</script>

<template>
  <template v-if="offline.unsent.length">
    <UiNotice tone="warn" class="flex flex-wrap items-center justify-between gap-3">
      {{ t('c.gate.unsent', { count: offline.unsent.length }, offline.unsent.length) }}
      <UiButton :pending="offline.isMerging" @click="offline.merge()">{{ t('c.gate.mergeNow') }}</UiButton>
    </UiNotice>
    <UiProblem :problem="offline.mergeProblem" />
  </template>
</template>
