<script setup lang="ts">
// A modal form with its error and its buttons. Render it with v-if.
import type { Problem } from '@/api/problem'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'

defineProps<{ heading: string; action: string; pending?: boolean; disabled?: boolean; problem?: Problem; danger?: boolean; wide?: boolean }>()
defineEmits<{ submit: []; close: [] }>()
</script>

<template>
  <UiDialog :heading="heading" :wide="wide" @close="pending || $emit('close')">
    <form class="space-y-4" novalidate @submit.prevent="$emit('submit')">
      <slot />
      <UiProblem :problem="problem" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton :disabled="pending" @click="$emit('close')">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton type="submit" :variant="danger ? 'danger' : 'primary'" :pending="pending" :disabled="disabled">{{ action }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
