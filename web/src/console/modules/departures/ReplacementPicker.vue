<script setup lang="ts">
// The departures that may take the passengers of another one. The model is their ids, best first.
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Leg } from '@/api/types'
import { useResource } from '@/console/composables/useResource'
import FormField from '@/console/ui/FormField.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { isSold } from '@/features/journey/legOffers'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiChip from '@/ui/UiChip.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { BoardDeparture } from './api'

// As many as the server takes.
const most = 16

const { departure } = defineProps<{ departure: BoardDeparture }>()
const ids = defineModel<string[]>({ required: true })

const store = useSettingsStore()
const date = ref(store.clampDate(departure.date))
const offered = useResource(
  async (signal) => {
    const journeys = await api.journeys({ from: departure.origin.station.code, to: departure.terminus.station.code, date: store.clampDate(date.value) }, signal)
    const free = journeys.filter(({ classes }) => classes.some(({ available }) => available > 0))
    return free.flatMap(({ legs }) => legs).filter((leg) => leg.departure_id !== departure.departure_id && isSold(leg))
  },
  { watch: date },
)

const chosen = ref<Leg[]>([])
const places = computed(() => new Map(ids.value.map((id, index) => [id, index + 1])))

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
        {{ serviceTitle(leg) }}<span class="ms-1.5 text-muted">{{ clockTime(leg.departs_at) }}</span>
      </UiChip>
    </div>
  </fieldset>
</template>
