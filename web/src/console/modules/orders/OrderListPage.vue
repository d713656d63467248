<script setup lang="ts">
import { ref, watch } from 'vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import FormField from '../../ui/FormField.vue'
import FilteredOrders from './FilteredOrders.vue'
import OrderSearchResults from './OrderSearchResults.vue'
import { handedOverSearch } from './searchHandover'

const access = useAccessStore()
const typed = ref('')
// `run` makes the same text search again.
const search = ref({ text: '', run: 0 })

function searchFor(text: string) {
  typed.value = text
  search.value = { text: text.trim(), run: search.value.run + 1 }
}

watch(
  handedOverSearch,
  (text) => {
    if (text) searchFor(text)
    handedOverSearch.value = ''
  },
  { immediate: true },
)
</script>

<template>
  <ConsolePage>
    <form v-if="access.may('searchOrders')" role="search" :aria-label="$t('c.orders.search.label')" class="flex max-w-2xl items-end gap-2" @submit.prevent="searchFor(typed)">
      <FormField v-model="typed" :label="$t('c.orders.search.label')" :placeholder="$t('c.orders.search.placeholder')" type="search" autocomplete="off" class="min-w-0 grow" />
      <UiButton type="submit" variant="primary">{{ $t('c.ui.search') }}</UiButton>
    </form>
    <OrderSearchResults v-if="search.text" :key="search.run" :text="search.text" @close="searchFor('')" />
    <FilteredOrders v-else />
  </ConsolePage>
</template>
