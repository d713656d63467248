<script setup lang="ts">
// The refusal of a save. After a conflict with another editor, it offers to load their version.
import type { Problem } from '@/api/problem'
import { useProblemText } from '@/composables/useProblemText'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { isEditConflict } from './workingDraft'

defineProps<{ problem: Problem | undefined }>()
defineEmits<{ reload: [] }>()

const problemText = useProblemText()
</script>

<template>
  <UiNotice v-if="problem" tone="danger">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <span class="min-w-0 wrap-anywhere">{{ problemText(problem) }}</span>
      <UiButton v-if="isEditConflict(problem)" @click="$emit('reload')">{{ $t('c.catalog.problem.loadTheirs') }}</UiButton>
    </div>
  </UiNotice>
</template>
