<script setup lang="ts">
// The host's input line, with its history.
import { ref, useId, useTemplateRef } from 'vue'
import UiButton from '@/ui/UiButton.vue'

// `send` resolves to false if the text was not sent, which then stays.
const { send, pending } = defineProps<{ send: (text: string) => Promise<boolean>; pending: boolean }>()
const id = useId()
const input = useTemplateRef('input')
const text = ref('')
const historyMax = 100
let history: string[] = []
// Steps back from the newest command.
let back = 0

async function submit(): Promise<void> {
  const typed = text.value
  if (pending || !typed.trim() || !(await send(typed))) return
  history = [typed, ...history.filter((each) => each !== typed)].slice(0, historyMax)
  edit('')
}

function edit(command: string): void {
  text.value = command
  back = 0
  input.value?.focus()
}

function onKey(event: KeyboardEvent): void {
  if (event.isComposing || event.keyCode === 229 || event.shiftKey) return
  const step = { ArrowUp: 1, ArrowDown: -1 }[event.key]
  const isEditingLines = text.value.includes('\n') && text.value !== history[back - 1]
  if (event.key === 'Enter') void submit()
  else if (step && !isEditingLines && back + step >= 0 && back + step <= history.length) text.value = history[(back += step) - 1] ?? ''
  else return
  event.preventDefault()
}
defineExpose({ edit })
</script>

<template>
  <div>
    <div class="flex items-start gap-2">
      <textarea
        ref="input"
        v-model="text"
        :rows="Math.min(text.split('\n').length, 8)"
        :aria-label="$t('a.host.command')"
        :aria-describedby="id"
        :placeholder="$t('a.host.command')"
        class="control min-h-11 flex-1 resize-none py-2.5! font-mono"
        maxlength="1300"
        autocapitalize="characters"
        autocomplete="off"
        spellcheck="false"
        enterkeyhint="send"
        @keydown="onKey"
      />
      <UiButton variant="primary" :pending="pending" @click="submit">{{ $t('a.host.send') }}</UiButton>
    </div>
    <p :id="id" class="mt-1 text-sm text-muted pointer-coarse:sr-only">{{ $t('a.host.hint') }}</p>
  </div>
</template>
