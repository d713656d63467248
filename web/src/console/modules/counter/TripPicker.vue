<script setup lang="ts">
// Stations, date, train and class. Enter leads from each to the next, and then emits `next`.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Journey, Station } from '@/api/types'
import { dayText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import EmptyState from '../../ui/EmptyState.vue'
import FormField from '../../ui/FormField.vue'
import LoadingRows from '../../ui/LoadingRows.vue'
import { salesChannel } from './api'
import { trainsOf, type Offer } from './offer'
import OfferGrid from './OfferGrid.vue'
import StationField from './StationField.vue'
import { useLoadWait } from './typeAhead'
import { isPlainEnter } from './useShortcuts'
import { useTypedDate } from './useTypedDate'

const props = defineProps<{ start?: { from?: Station; to?: Station; date?: string; class?: string }; onlyDirect?: boolean }>()
defineEmits<{ next: [] }>()
const offer = defineModel<Offer | undefined>({ required: true })

const from = ref(props.start?.from)
const to = ref(props.start?.to)
const typedDate = ref(props.start?.date ?? '')
const fromField = useTemplateRef('fromField')
const toField = useTemplateRef('toField')
const dateField = useTemplateRef('dateField')
const grid = useTemplateRef('grid')

const date = useTypedDate(typedDate)
const query = computed(() => (from.value && to.value && date.value ? { from: from.value.code, to: to.value.code, date: date.value, channel: salesChannel() } : undefined))
const queryText = computed(() => JSON.stringify(query.value))

// Direct departures come first, and are sold even while the planner is overloaded.
async function search(trip: NonNullable<typeof query.value>, signal: AbortSignal): Promise<Journey[]> {
  if (props.onlyDirect) return api.journeys(trip, signal)
  const [direct, planned] = await Promise.allSettled([api.journeys(trip, signal), api.journeys({ ...trip, changes: 4, only_available: 'true' }, signal)])
  if (direct.status === 'rejected') throw direct.reason
  if (planned.status === 'fulfilled') return [...direct.value, ...planned.value.filter(({ legs }) => legs.length > 1)]
  if (!direct.value.length) throw planned.reason
  return direct.value
}

const found = useResource(async (signal) => ({ of: queryText.value, trains: query.value ? trainsOf(await search(query.value, signal)) : [] }), { watch: queryText })
const trains = computed(() => (query.value && found.data?.of === queryText.value ? found.data?.trains : undefined))
watch(queryText, () => (offer.value = undefined), { flush: 'sync' })
// A reload after a refusal has the fares that are left now.
watch(trains, (now) => (offer.value = now?.flatMap(({ offers }) => offers).find(({ id }) => id === offer.value?.id)))

// The clerk may press Enter before the stations and trains have arrived.
const afterTrains = useLoadWait(() => Boolean(fromField.value?.isSettling || toField.value?.isSettling) || (found.pending && !trains.value))

async function focusTrains(): Promise<boolean> {
  await grid.value?.focus()
  return Boolean(grid.value)
}

function focusDate() {
  dateField.value?.querySelector('input')?.focus()
  dateField.value?.querySelector('input')?.select()
}

function pressInDate(event: KeyboardEvent) {
  if (isPlainEnter(event)) afterTrains(focusTrains)
  if (event.key === 'Enter') event.preventDefault()
}

defineExpose({ focus: () => (from.value && !to.value ? toField : fromField).value?.focus(), focusDate, focusOffers: () => grid.value?.focus(), reload: found.reload, from, to, date })
</script>

<template>
  <div class="space-y-3">
    <div class="grid grid-cols-2 gap-3 sm:grid-cols-3">
      <StationField ref="fromField" v-model="from" :label="$t('c.counter.from')" @next="toField?.focus()" />
      <StationField ref="toField" v-model="to" :label="$t('c.counter.to')" @next="focusDate" />
      <div ref="dateField" class="max-sm:col-span-2">
        <FormField
          v-model="typedDate"
          :label="$t('c.counter.date')"
          :placeholder="$t('c.counter.datePlaceholder')"
          :hint="date && dayText(date, 'long')"
          :error="date ? undefined : $t('c.counter.dateInvalid')"
          autocomplete="off"
          @keydown="pressInDate"
        />
      </div>
    </div>
    <EmptyState v-if="!query" :heading="$t('c.counter.chooseStations')" />
    <UiProblem v-else-if="found.problem" :problem="found.problem" :retry="found.reload" />
    <LoadingRows v-else-if="!trains" />
    <EmptyState v-else-if="!trains.length" :heading="$t('c.counter.noTrains')" />
    <template v-else>
      <OfferGrid ref="grid" v-model="offer" :trains="trains" :start-class="start?.class" @next="$emit('next')" />
      <p class="flex flex-wrap gap-x-5 text-sm text-muted max-sm:hidden">
        <span><kbd>↑</kbd> <kbd>↓</kbd> {{ $t('c.counter.keys.train') }}</span>
        <span><kbd>←</kbd> <kbd>→</kbd> {{ $t('c.counter.keys.class') }}</span>
        <span>{{ $t('c.counter.keys.number') }}</span>
        <span><kbd>Enter</kbd> {{ $t('c.counter.keys.next') }}</span>
      </p>
    </template>
  </div>
</template>
