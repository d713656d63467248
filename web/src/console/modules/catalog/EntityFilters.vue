<script setup lang="ts">
// The search above a list of entities, with its count. The slot holds further filters.
import { ref, watch } from 'vue'
import { watchDebounced } from '@vueuse/core'
import { useFormat } from '../../composables/useFormat'
import CheckField from '../../ui/CheckField.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import { useWorkingDraft } from './workingDraft'

defineProps<{ list: { isFiltered: boolean; clearFilters: () => void; page?: { total: number } }; placeholder: string }>()
const search = defineModel<string>('search', { required: true })
const edited = defineModel<string>('edited', { required: true })

const draft = useWorkingDraft()
const format = useFormat()
const typed = ref(search.value)
watchDebounced(typed, () => (search.value = typed.value.trim()), { debounce: 200 })
watch(search, () => search.value !== typed.value.trim() && (typed.value = search.value))
</script>

<template>
  <div class="flex flex-wrap items-end justify-between gap-x-4 gap-y-2">
    <FilterBar :list="list" class="grow">
      <FormField v-model="typed" type="search" :label="$t('c.ui.search')" :placeholder="placeholder" class="col-span-2 sm:w-64" />
      <slot />
      <CheckField v-if="draft.current || edited" :model-value="edited !== ''" :label="$t('c.catalog.onlyEdited')" class="pb-3" @update:model-value="edited = $event ? 'true' : ''" />
    </FilterBar>
    <p v-if="list.page" role="status" class="text-sm text-muted">{{ $t('c.catalog.total', { count: format.number(list.page.total) }) }}</p>
  </div>
</template>
