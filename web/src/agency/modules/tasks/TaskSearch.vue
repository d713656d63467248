<script setup lang="ts">
// The top bar's search button, and its shortcut Ctrl+K.
import { ref } from 'vue'
import { useEventListener } from '@vueuse/core'
import { Search } from '@lucide/vue'
import SearchDialog from './SearchDialog.vue'

const isOpen = ref(false)

useEventListener('keydown', (event: KeyboardEvent) => {
  if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.code !== 'KeyK' || document.querySelector('dialog[open]')) return
  event.preventDefault()
  isOpen.value = true
})
</script>

<template>
  <div class="min-w-9 grow">
    <button
      type="button"
      aria-haspopup="dialog"
      aria-keyshortcuts="Control+K"
      class="flex h-9 max-w-md items-center gap-2 rounded-lg text-muted max-sm:w-9 max-sm:justify-center sm:w-full sm:border sm:border-line sm:bg-paper sm:px-3 sm:hover:border-line-strong"
      @click="isOpen = true"
    >
      <Search class="size-5 shrink-0 sm:size-4" aria-hidden="true" />
      <span class="truncate max-sm:sr-only">{{ $t('a.tasks.search.button') }}</span>
    </button>
    <SearchDialog v-if="isOpen" @close="isOpen = false" />
  </div>
</template>
