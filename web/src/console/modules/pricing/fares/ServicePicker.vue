<script setup lang="ts">
// Chooses a service of the working draft by its key, at first the first one. A long list gets a search field.
import { computed, ref, watch } from 'vue'
import { refDebounced } from '@vueuse/core'
import FormField from '@/console/ui/FormField.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { keyParts } from '../../catalog/api'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'

const key = defineModel<string>({ required: true })
const emit = defineEmits<{ empty: [isEmpty: boolean] }>()

const draft = useWorkingDraft()
const search = ref('')
const query = refDebounced(search, 250)
const services = useCatalogLoad((signal) => draft.list('services', { q: query.value, limit: 50 }, signal), () => query.value)

function textOf({ numbers, stops, station_names: names }: Entity<'services'>) {
  const [first, last] = [stops[0], stops.at(-1)].map((stop) => names?.[stop?.station ?? ''] ?? stop?.station)
  return `${numbers.join('/')} ${first} → ${last}`
}

const options = computed(() => {
  const found = (services.data?.items ?? []).map((each) => ({ value: each.key, text: textOf(each) }))
  return !key.value || found.some(({ value }) => value === key.value) ? found : [{ value: key.value, text: keyParts(key.value).join() }, ...found]
})

watch(
  () => services.data,
  (page) => {
    const items = page?.items ?? []
    const exact = items.find(({ numbers }) => numbers.includes(query.value.normalize('NFKC').trim().toUpperCase()))
    const isSearching = query.value !== ''
    if (!key.value || exact || (isSearching && items.length && !items.some((each) => each.key === key.value))) key.value = (exact ?? items[0])?.key ?? ''
    emit('empty', !isSearching && items.length === 0)
  },
)
</script>

<template>
  <FormField v-if="search || query || (services.data?.total ?? 0) > 50" v-model="search" type="search" class="max-md:col-span-2" :label="$t('c.pricing.findService')" :hint="services.data?.total === 0 ? $t('c.ui.noMatch') : undefined" />
  <UiSelect v-if="options.length" v-model="key" class="col-span-2" :label="$t('c.pricing.service')" :options="options" />
  <UiProblem :problem="services.problem" :retry="services.reload" class="col-span-full w-full" />
</template>
