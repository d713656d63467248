<script setup lang="ts">
// The departures that may take the passengers of another one. The model is their ids, best first.
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Leg } from '@/api/types'
import { useResource } from '@/console/composables/useResource'
import FormField from '@/console/ui/FormField.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { isSold } from '@/features/journey/legOffers'
import { addDays, clockTime, dayOf, dayText } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiChip from '@/ui/UiChip.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { BoardDeparture } from './api'

// As many as the server takes.
const most = 16

// `between` are station codes; by default, the departure's ends.
const { departure, between } = defineProps<{ departure: BoardDeparture; between?: { from: string; to: string } }>()
const ids = defineModel<string[]>({ required: true })

const store = useSettingsStore()
const date = ref(store.clampDate(departure.date))
const offered = useResource(
  async (signal) => {
    // In the evening, the next departure may be after midnight.
    const first = store.clampDate(date.value)
    const days = new Set([first, store.clampDate(addDays(first || departure.date, 1))])
    const found = await Promise.all([...days].map((day) => api.journeys({ from: departure.origin.station.code, to: departure.terminus.station.code, ...between, date: day, channel: 'counter' }, signal)))
    const free = found.flat().filter(({ classes }) => classes.some(({ available }) => available > 0))
    const usable = free.flatMap(({ legs }) => legs).filter((leg) => leg.departure_id !== departure.departure_id && isSold(leg))
    return usable.filter((leg, i) => usable.findIndex((other) => other.departure_id === leg.departure_id) === i)
  },
  { watch: date },
)

const chosen = ref<Leg[]>([])
const places = computed(() => new Map(ids.value.map((id, index) => [id, index + 1])))

const timeOf = ({ departs_at: time }: Leg): string => (dayOf(time) === date.value ? clockTime(time) : `${dayText(dayOf(time))} ${clockTime(time)}`)

function toggle(leg: Leg) {
  const others = chosen.value.filter(({ departure_id: id }) => id !== leg.departure_id)
  chosen.value = others.length < chosen.value.length ? others : [...chosen.value, leg]
  ids.value = chosen.value.map(({ departure_id: id }) => id)
}
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="font-semibold">{{ $t('c.departures.change.replacements') }}</legend>
    <p class="text-sm text-muted">{{ $t('c.departures.change.replacementHint', { count: most }) }}</p>
    <ol v-if="chosen.length" class="list-decimal space-y-1 ps-6">
      <li v-for="leg in chosen" :key="leg.departure_id">
        <span class="font-medium">{{ serviceTitle(leg) }}</span>
        {{ dayText(dayOf(leg.departs_at)) }} {{ clockTime(leg.departs_at) }} – {{ clockTime(leg.arrives_at) }}
      </li>
    </ol>
    <FormField v-model="date" type="date" :label="$t('c.departures.board.date')" :min="store.settings?.first_date" :max="store.settings?.last_date" />
    <UiProblem v-if="offered.problem" :problem="offered.problem" :retry="offered.reload" />
    <p v-else-if="offered.pending" data-state="loading" class="text-muted">{{ $t('common.loading') }}</p>
    <p v-else-if="!offered.data?.length" class="text-muted">{{ $t('c.departures.change.noReplacement') }}</p>
    <div v-else class="flex max-h-40 flex-wrap gap-2 overflow-y-auto p-1">
      <UiChip
        v-for="leg in offered.data"
        :key="leg.departure_id"
        :pressed="places.has(leg.departure_id)"
        :disabled="ids.length >= most && !places.has(leg.departure_id)"
        @click="toggle(leg)"
      >
        <span v-if="places.has(leg.departure_id)" class="me-1.5 font-semibold">{{ places.get(leg.departure_id) }}.</span>
        {{ serviceTitle(leg) }}<span class="ms-1.5 text-muted">{{ timeOf(leg) }}</span>
      </UiChip>
    </div>
  </fieldset>
</template>
