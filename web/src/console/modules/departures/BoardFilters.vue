<script lang="ts">
export type Filters = Record<'date' | 'until' | 'station' | 'train' | 'state' | 'upcoming', string>
</script>

<script setup lang="ts">
import { computedAsync, watchDebounced } from '@vueuse/core'
import { ChevronLeft, ChevronRight } from '@lucide/vue'
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { List } from '@/console/composables/useList'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import StationBox from '@/features/station/StationBox.vue'
import { addDays } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import { useStationStore } from '@/stores/stations'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'

const { list } = defineProps<{ list: List<unknown, Filters, unknown> }>()
const { filters } = list

const { t } = useI18n()
const store = useSettingsStore()
const stations = useStationStore()

const date = computed({
  get: () => filters.date || (store.settings?.today ?? ''),
  set(day: string) {
    if (day) Object.assign(filters, { date: day, until: filters.until > day && filters.until <= addDays(day, 30) ? filters.until : '' })
  },
})
const station = computedAsync(() => (filters.station ? stations.byCode(filters.station) : undefined))
const states = computed(() => [
  { value: '', text: t('c.ui.all') },
  ...['delayed', 'cancelled', 'shortened', 'sales_closed', 'waitlisted'].map((value) => ({ value, text: t(`c.departures.board.states.${value}`) })),
])

const train = ref(filters.train)
watchDebounced(train, (typed) => (filters.train = typed), { debounce: 250 })
watch(() => filters.train, (now) => (train.value = now))
</script>

<template>
  <FilterBar :list="list">
    <div class="col-span-2 flex items-end gap-1">
      <UiButton class="px-2!" :aria-label="$t('c.departures.board.previousDay')" @click="date = addDays(date, -1)"><ChevronLeft class="size-4" /></UiButton>
      <FormField v-model="date" type="date" :label="$t('c.departures.board.date')" class="grow" />
      <UiButton class="px-2!" :aria-label="$t('c.departures.board.nextDay')" @click="date = addDays(date, 1)"><ChevronRight class="size-4" /></UiButton>
    </div>
    <FormField v-model="filters.until" type="date" :min="date" :max="addDays(date, 30)" :label="$t('c.departures.board.until')" />
    <StationBox
      :model-value="station"
      :label="$t('c.departures.board.station')"
      class="sm:w-44 [&_input]:min-h-11 [&_input]:text-base [&_input]:font-normal"
      @update:model-value="filters.station = $event?.code ?? ''"
    />
    <FormField v-model="train" type="search" :label="$t('c.departures.board.train')" autocomplete="off" maxlength="40" class="sm:w-32" />
    <UiSelect v-model="filters.state" :label="$t('c.departures.board.state')" :options="states" />
  </FilterBar>
</template>
