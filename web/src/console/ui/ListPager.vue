<script setup lang="ts">
import UiButton from '@/ui/UiButton.vue'
import type { List } from '../composables/useList'

defineProps<{ list: List<unknown, object, unknown>; label: string }>()
</script>

<template>
  <nav v-if="list.hasNext || !list.isFirst" :aria-label="`${label}: ${$t('c.ui.paging')}`" class="flex justify-end gap-2 border-t border-line px-3 py-2 print:hidden">
    <UiButton :disabled="list.isFirst" @click="list.previous()">{{ $t(list.isFirst || list.hasPrevious ? 'c.ui.previous' : 'c.ui.first') }}</UiButton>
    <UiButton :disabled="!list.hasNext" @click="list.next()">{{ $t('c.ui.next') }}</UiButton>
  </nav>
</template>
