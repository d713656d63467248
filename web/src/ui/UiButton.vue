<script setup lang="ts">
import { useTemplateRef, watch } from 'vue'
import UiSpinner from './UiSpinner.vue'

type Variant = 'primary' | 'plain' | 'danger' | 'quiet'

const { variant = 'plain', type = 'button', pending, keepsFormEditable } = defineProps<{
  variant?: Variant
  type?: 'button' | 'submit'
  pending?: boolean
  disabled?: boolean
  // For a form that keeps what is typed during a save.
  keepsFormEditable?: boolean
}>()

// Text that is typed while its form is being submitted would look saved, and be lost. Unlike a disabled field, a read-only
// one keeps the focus.
const button = useTemplateRef<HTMLButtonElement>('button')
watch(() => type === 'submit' && pending && !keepsFormEditable, (isSubmitting, _, onCleanup) => {
  if (!isSubmitting) return
  const fields = button.value?.form?.querySelectorAll<HTMLInputElement>('input:not([readonly]), textarea:not([readonly])')
  fields?.forEach((field) => (field.readOnly = true))
  onCleanup(() => fields?.forEach((field) => (field.readOnly = false)))
})

const looks: Record<Variant, string> = {
  primary: 'bg-rail text-white border-rail hover:bg-rail-deep disabled:bg-line-strong disabled:border-line-strong',
  plain: 'bg-white text-ink border-line-strong hover:border-rail hover:text-rail disabled:text-muted',
  danger: 'bg-white text-danger border-danger hover:bg-danger-soft disabled:text-muted disabled:border-line-strong',
  quiet: 'bg-transparent text-rail border-transparent hover:bg-rail-soft disabled:text-muted',
}
</script>

<template>
  <button
    ref="button"
    :type="type"
    :disabled="disabled || pending"
    :aria-busy="pending || undefined"
    class="ui-button inline-flex min-h-11 items-center justify-center gap-2 rounded-[9px] border px-4 font-medium whitespace-nowrap transition-colors"
    :class="looks[variant]"
  >
    <UiSpinner v-if="pending" />
    <slot />
  </button>
</template>
