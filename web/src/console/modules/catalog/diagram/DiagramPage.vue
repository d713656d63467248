<script setup lang="ts">
// The time-distance diagram of a line on one day.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useSettingsStore } from '@/stores/settings'
import UiField from '@/ui/UiField.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useUrlState } from '../../../composables/useUrlState'
import AsyncContent from '../../../ui/AsyncContent.vue'
import ChartView from '../../../ui/ChartView.vue'
import ConsolePage from '../../../ui/ConsolePage.vue'
import EmptyState from '../../../ui/EmptyState.vue'
import FilterBar from '../../../ui/FilterBar.vue'
import FormField from '../../../ui/FormField.vue'
import TabView from '../../../ui/TabView.vue'
import { draftsApi } from '../api'
import DraftBar from '../DraftBar.vue'
import { serviceLink } from '../links'
import StationPicker from '../StationPicker.vue'
import { timeText } from '../stops/cells'
import SuggestInput from '../SuggestInput.vue'
import { suggestServices } from '../suggestions'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import { diagramOption } from './diagramOption'
import DiagramTable from './DiagramTable.vue'

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const query = useUrlState({ service: '', from: '', to: '', date: useSettingsStore().settings?.today ?? '', hours: '0-24', view: 'chart' })
const serviceText = ref('')
const line = computed(() => (query.from && query.to ? { from: query.from, to: query.to } : { service: query.service }))

// Until a line is chosen, it shows that of the first service.
const loaded = useCatalogLoad(
  async (signal) => {
    const chosen = line.value.service === '' ? { service: (await draft.list('services', { sort: 'key', limit: 1 }, signal)).items[0]?.key } : line.value
    return chosen.service || 'from' in chosen ? draft.read((id) => draftsApi.diagram(id, { ...chosen, date: query.date }, signal)) : null
  },
  () => [line.value, query.date],
)

function pickService({ value, text }: { value: string; text: string }) {
  Object.assign(query, { service: value, from: '', to: '' })
  serviceText.value = text
}

async function pickTyped() {
  const [first] = serviceText.value.trim() ? await suggestServices(serviceText.value) : []
  if (first) pickService(first)
}

watch(line, () => 'from' in line.value && Object.assign(query, { service: (serviceText.value = '') }))
watch(() => loaded.data, (now) => (serviceText.value ||= now?.trains.find(({ service }) => service === query.service)?.train ?? ''))

const spans = [[0, 24], [0, 6], [6, 12], [12, 18], [18, 24]] as const
const spanOptions = computed(() => spans.map(([from, until]) => ({ value: `${from}-${until}`, text: until - from === 24 ? t('c.catalog.diagram.wholeDay') : `${timeText(from * 3600)} – ${timeText(until * 3600)}` })))
const window = computed(() => (spans.find((span) => span.join('-') === query.hours) ?? spans[0]).map((hour) => hour * 3600) as [number, number])
// Outbound ones come first, since the chart gives out its colours in order.
const trains = computed(() =>
  (loaded.data?.trains ?? [])
    .filter(({ stops }) => (stops[0]?.depart ?? 0) < window.value[1] && (stops.at(-1)?.arrive ?? 0) > window.value[0])
    .sort((a, b) => b.direction.localeCompare(a.direction) || (a.stops[0]?.depart ?? 0) - (b.stops[0]?.depart ?? 0)),
)
const ends = computed(() => [loaded.data?.stations[0]?.name, loaded.data?.stations.at(-1)?.name])
const directionNames = computed(() => ({ outbound: `↓ ${t('c.catalog.diagram.towards', { station: ends.value[1] })}`, inbound: `↑ ${t('c.catalog.diagram.towards', { station: ends.value[0] })}` }))
const option = computed(() => loaded.data && diagramOption(loaded.data, { trains: trains.value, window: window.value, directionNames: directionNames.value, marked: query.service }))
const summary = computed(() => t('c.catalog.diagram.summary', { line: ends.value.join(' – '), count: trains.value.length }))

function open({ seriesIndex = -1 }: { seriesIndex?: number }) {
  const train = trains.value[seriesIndex]
  if (train) void router.push(serviceLink(train.service))
}
</script>

<template>
  <ConsolePage>
    <DraftBar />
    <FilterBar>
      <UiField v-slot="{ id }" :label="$t('c.catalog.diagram.lineOf')" class="col-span-2">
        <SuggestInput :id="id" v-model="serviceText" :search="suggestServices" @pick="pickService" @change="pickTyped" />
      </UiField>
      <StationPicker v-model="query.from" :label="$t('c.catalog.diagram.from')" />
      <StationPicker v-model="query.to" :label="$t('c.catalog.diagram.to')" />
      <FormField v-model="query.date" type="date" :label="$t('c.catalog.fields.date')" />
      <UiSelect v-model="query.hours" :label="$t('c.catalog.diagram.hours')" :options="spanOptions" />
    </FilterBar>
    <AsyncContent v-slot="{ data }" :of="loaded">
      <EmptyState v-if="!data" :heading="$t('c.catalog.service.none')" :text="$t('c.catalog.service.noneText')" class="card" />
      <template v-else-if="!loaded.problem">
        <UiNotice v-if="data.total > data.trains.length" tone="warn">{{ $t('c.catalog.notListed', { count: data.total - data.trains.length }) }}</UiNotice>
        <h2 class="text-lg font-semibold" :aria-busy="loaded.pending">{{ summary }}</h2>
        <EmptyState v-if="!trains.length" :heading="$t('c.catalog.diagram.none')" class="card" />
        <TabView v-else v-model="query.view" :label="summary" :tabs="[{ value: 'chart', text: $t('c.catalog.diagram.chart') }, { value: 'table', text: $t('c.catalog.diagram.table') }]">
          <template #chart>
            <div v-if="option" class="card p-2"><ChartView :label="summary" :option="option" :height="`${Math.min(52, Math.max(28, data.stations.length * 2))}rem`" @select="open" /></div>
            <p class="text-sm text-muted">{{ $t('c.catalog.diagram.hint') }} {{ data.scale === 'seconds' ? $t('c.catalog.diagram.byTime') : '' }}</p>
          </template>
          <template #table>
            <DiagramTable v-for="(name, direction) in directionNames" :key="direction" :label="name" :diagram="data" :trains="trains" :direction="direction" />
          </template>
        </TabView>
      </template>
    </AsyncContent>
  </ConsolePage>
</template>
