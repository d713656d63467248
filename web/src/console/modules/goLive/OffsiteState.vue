<script setup lang="ts">
// How far the off-site copy has come.
import { useIntervalFn } from '@vueuse/core'
import type { Schemas } from '@/api/types'
import { useFormat } from '@/console/composables/useFormat'
import UiNotice from '@/ui/UiNotice.vue'
import { stopReason } from './offsite'

defineProps<{ copy: Schemas['OffsiteCopy'] }>()
const emit = defineEmits<{ outdated: [] }>()

const format = useFormat()
useIntervalFn(() => emit('outdated'), 5000)
</script>

<template>
  <UiNotice v-if="stopReason(copy)" tone="danger">{{ $t(`c.goLive.offsite.${stopReason(copy)}`) }}</UiNotice>
  <p v-else-if="copy.copied_until || !copy.error" class="font-medium">{{ copy.copied_until ? $t('c.goLive.offsite.copiedUntil', { time: format.exactDateTime(copy.copied_until) }) : $t('c.goLive.offsite.firstCopy') }}</p>
  <UiNotice v-if="copy.error && !stopReason(copy)" tone="danger" class="wrap-anywhere">{{ $t('c.goLive.offsite.failed', { reason: copy.error }) }}</UiNotice>
  <UiNotice v-if="copy.damage" tone="warn" class="wrap-anywhere">{{ $t('c.goLive.offsite.damaged', { reason: copy.damage }) }}</UiNotice>
</template>
