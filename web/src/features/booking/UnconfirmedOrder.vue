<script setup lang="ts">
// Shown in place of the form while it is not known whether the order was placed.
import { onMounted, useTemplateRef } from 'vue'
import type { Problem } from '@/api/problem'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSpinner from '@/ui/UiSpinner.vue'

defineProps<{ problem: Problem | undefined }>()
defineEmits<{ retry: [] }>()

const heading = useTemplateRef<HTMLElement>('heading')
onMounted(() => heading.value?.focus())
</script>

<template>
  <section class="card max-w-xl space-y-4 p-5 sm:p-6">
    <h2 ref="heading" tabindex="-1" class="flex items-center gap-3 text-xl font-semibold outline-none"><UiSpinner />{{ $t('booking.confirming') }}</h2>
    <template v-if="problem">
      <p role="status">{{ $t('booking.confirmingText') }}</p>
      <UiProblem v-if="problem.text" :problem="problem" />
      <UiButton @click="$emit('retry')">{{ $t('booking.checkNow') }}</UiButton>
    </template>
  </section>
</template>
