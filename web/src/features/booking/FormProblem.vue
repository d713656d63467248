<script setup lang="ts">
// A refusal beside its cause. The form moves the focus to it.
import type { Problem } from '@/api/problem'
import UiProblem from '@/ui/UiProblem.vue'

defineProps<{ problem: Problem | undefined }>()
</script>

<template>
  <div v-if="problem" tabindex="-1" data-form-error class="my-3 outline-none">
    <UiProblem :problem="problem" />
    <slot />
  </div>
</template>
