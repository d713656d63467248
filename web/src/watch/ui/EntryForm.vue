<script setup lang="ts">
// A form with Save and Cancel. Errors show after the first attempt, which moves the focus to the first of them.
import { nextTick, useTemplateRef } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { valid, save } = defineProps<{ valid: () => boolean; save: () => Promise<unknown>; submit: string }>()
defineEmits<{ cancel: [] }>()
const attempted = defineModel<boolean>('attempted', { required: true })
const form = useTemplateRef<HTMLFormElement>('form')

const { run, pending, problem } = useAsyncAction(async () => {
  attempted.value = true
  await nextTick()
  if (valid()) await save()
  else form.value?.querySelector<HTMLElement>('[aria-invalid=true], [data-invalid]')?.focus()
})
</script>

<template>
  <form ref="form" class="space-y-4" novalidate @submit.prevent="run()">
    <slot />
    <UiProblem :problem="problem" />
    <div class="flex flex-wrap justify-end gap-3">
      <UiButton @click="$emit('cancel')">{{ $t('common.cancel') }}</UiButton>
      <UiButton type="submit" variant="primary" :pending="pending">{{ submit }}</UiButton>
    </div>
  </form>
</template>
