<script setup lang="ts">
// The line of a service, by its route id. Nothing is shown where the network has no lines.
import { computed } from 'vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'

const route = defineModel<string>({ required: true })

const draft = useWorkingDraft()
const lines = useCatalogLoad((signal) => draft.all('lines', {}, signal))
const options = computed(() => {
  const known = (lines.data ?? []).map((line) => ({ value: line.route ?? '', text: line.name }))
  const isListed = !route.value || known.some(({ value }) => value === route.value)
  return [{ value: '', text: '' }, ...known, ...(isListed ? [] : [{ value: route.value, text: route.value }])]
})
</script>

<template>
  <UiSelect v-if="lines.data?.length" v-model="route" :label="$t('c.catalog.fields.line')" :options="options" />
</template>
