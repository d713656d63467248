<script setup lang="ts">
import { instantText } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'

defineProps<{ savedAt: string }>()
</script>

<template>
  <UiNotice tone="warn">
    <p class="font-semibold">{{ $t('trip.offline') }}</p>
    <p>{{ $t('trip.savedAt', { time: instantText(savedAt, undefined) }) }}</p>
  </UiNotice>
</template>
