<script setup lang="ts">
// The filter bar of a log: its own fields, then the period and a refresh button.
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'

defineProps<{ list: { isFiltered: boolean; clearFilters: () => void; reload: () => Promise<void> } }>()
const from = defineModel<string>('from', { required: true })
const until = defineModel<string>('until', { required: true })
</script>

<template>
  <FilterBar :list="list">
    <slot />
    <FormField v-model="from" :label="$t('c.ui.from')" type="date" />
    <FormField v-model="until" :label="$t('c.ui.until')" type="date" />
    <UiButton class="min-w-0!" @click="list.reload()">{{ $t('c.ui.refresh') }}</UiButton>
  </FilterBar>
</template>
