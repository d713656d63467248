<script setup lang="ts">
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { action } = defineProps<{ heading: string; text: string; confirm: string; action: () => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()

const { run, pending, problem } = useAsyncAction(async () => {
  await action()
  emit('close')
})
</script>

<template>
  <UiDialog :heading="heading" class="wrap-anywhere" @close="emit('close')">
    <p>{{ text }}</p>
    <UiProblem class="mt-4" :problem="problem" />
    <div class="mt-5 flex flex-wrap justify-end gap-3">
      <UiButton @click="emit('close')">{{ $t('common.cancel') }}</UiButton>
      <UiButton variant="danger" :pending="pending" @click="run()">{{ confirm }}</UiButton>
    </div>
  </UiDialog>
</template>
