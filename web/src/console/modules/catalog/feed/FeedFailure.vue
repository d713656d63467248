<script setup lang="ts">
// Why an upload or a scheduled activation failed, and what to do: from a refusal, or from the draft.
import { computed } from 'vue'
import type { Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import { locale } from '@/i18n'
import UiNotice from '@/ui/UiNotice.vue'
import type { Draft } from '../types'

const { problem, failure } = defineProps<{ problem?: Problem; failure?: Draft['failure'] }>()

const problemText = useProblemText()
const cause = computed(() => (problem ? problemText(problem) : locale.value === 'zh' ? failure?.detail_zh : failure?.detail))
const remedy = computed(() => (problem?.details ?? failure)?.[locale.value === 'zh' ? 'remedy_zh' : 'remedy'])
</script>

<template>
  <UiNotice tone="danger" class="wrap-anywhere">
    <p class="font-semibold">{{ $t(`c.catalog.draft.failed.${failure?.during ?? 'upload'}`) }}</p>
    <p>{{ cause }}</p>
    <p v-if="remedy">{{ remedy }}</p>
    <p v-for="each in failure?.problems" :key="each.message">{{ each.message }}</p>
  </UiNotice>
</template>
