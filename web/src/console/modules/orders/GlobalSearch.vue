<script setup lang="ts">
// The header's search button, and its shortcuts Ctrl+K and /.
import { ref } from 'vue'
import { useEventListener } from '@vueuse/core'
import { Search } from '@lucide/vue'
import SearchDialog from './SearchDialog.vue'

const isOpen = ref(false)

useEventListener('keydown', (event: KeyboardEvent) => {
  const hasModifier = event.ctrlKey || event.metaKey
  const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select, [contenteditable]') !== null
  const isShortcut = hasModifier ? event.code === 'KeyK' && !event.shiftKey : event.key === '/' && !isTyping
  if (!isShortcut || event.defaultPrevented || document.querySelector('dialog[open]')) return
  event.preventDefault()
  isOpen.value = true
})
</script>

<template>
  <button
    type="button"
    aria-haspopup="dialog"
    aria-keyshortcuts="Control+K /"
    class="flex h-9 w-full max-w-md min-w-0 items-center gap-2 rounded-lg border border-line bg-paper px-3 text-muted hover:border-line-strong"
    @click="isOpen = true"
  >
    <Search class="size-4 shrink-0" aria-hidden="true" />
    <span class="grow truncate text-start">{{ $t('c.orders.global.placeholder') }}</span>
    <kbd class="kbd whitespace-nowrap max-sm:hidden" aria-hidden="true">Ctrl K</kbd>
  </button>
  <SearchDialog v-if="isOpen" @close="isOpen = false" />
</template>
