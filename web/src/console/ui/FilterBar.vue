<script setup lang="ts">
// The row of filter fields above a table.
import UiButton from '@/ui/UiButton.vue'

defineProps<{ list?: { isFiltered: boolean; clearFilters: () => void } }>()
</script>

<template>
  <div role="group" :aria-label="$t('c.ui.filters')" class="grid grid-cols-2 items-end gap-3 sm:flex sm:flex-wrap sm:*:min-w-36 print:hidden">
    <slot />
    <UiButton v-if="list?.isFiltered" variant="quiet" @click="list.clearFilters()">{{ $t('c.ui.clearFilters') }}</UiButton>
  </div>
</template>
