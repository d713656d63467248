<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { Copy } from '@lucide/vue'
import { toast } from '@/console/composables/toast'

// `name` says what is copied, for screen readers.
const { text, name } = defineProps<{ text: string; name?: string }>()
const { t } = useI18n()

// Servers on a local network often have no TLS, and so no navigator.clipboard. The field goes
// beside the button, because everything outside an open dialog is inert.
function copyBySelection(button: HTMLElement): boolean {
  const field = Object.assign(document.createElement('textarea'), { value: text, className: 'sr-only' })
  button.after(field)
  field.select()
  const isCopied = document.execCommand('copy')
  field.remove()
  button.focus()
  return isCopied
}

async function copy({ currentTarget }: MouseEvent): Promise<void> {
  const isCopied = await navigator.clipboard?.writeText(text).then(() => true, () => false)
  toast(t(isCopied || copyBySelection(currentTarget as HTMLElement) ? 'c.ui.copied' : 'c.ui.copyFailed'))
}
</script>

<template>
  <button type="button" class="grid size-9 shrink-0 place-items-center rounded-lg hover:bg-rail-soft" :aria-label="name ? t('c.ui.copyNamed', { name }) : t('c.ui.copy')" @click="copy">
    <Copy class="size-4" aria-hidden="true" />
  </button>
</template>
