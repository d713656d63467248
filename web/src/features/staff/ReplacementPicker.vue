<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Leg } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { isSold } from '@/features/journey/legOffers'
import DateStrip from '@/features/search/DateStrip.vue'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiChip from '@/ui/UiChip.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

// As many as the server takes.
const most = 16

// Departures that may take the passengers of another one, best first.
const { from, to, day, except } = defineProps<{ from: string; to: string; day: string; except: string }>()
const chosen = defineModel<Leg[]>({ required: true })

const store = useSettingsStore()
const date = ref(store.clampDate(day))
const { data: offered, problem, pending, load } = useLoad(async (signal) => {
  const journeys = await api.journeys({ from, to, date: date.value }, signal)
  const free = journeys.filter(({ classes }) => classes.some(({ available }) => available > 0))
  return free.flatMap(({ legs }) => legs).filter((leg) => leg.departure_id !== except && isSold(leg))
})
watch(date, () => void load(), { immediate: true })

const places = computed(() => new Map(chosen.value.map(({ departure_id: id }, index) => [id, index + 1])))

function toggle(leg: Leg) {
  const others = chosen.value.filter(({ departure_id: id }) => id !== leg.departure_id)
  chosen.value = others.length < chosen.value.length ? others : [...chosen.value, leg]
}
</script>

<template>
  <fieldset class="min-w-0 space-y-3">
    <legend class="font-semibold">{{ $t('staff.replacement.heading') }}</legend>
    <p class="text-sm text-muted">{{ $t('staff.replacement.hint', { count: most }) }}</p>
    <ol v-if="chosen.length" class="list-decimal space-y-1 ps-6">
      <li v-for="leg in chosen" :key="leg.departure_id">
        <span class="font-medium">{{ leg.service }}</span>
        {{ dayText(dayOf(leg.departs_at)) }} {{ clockTime(leg.departs_at) }} – {{ clockTime(leg.arrives_at) }}
      </li>
    </ol>
    <DateStrip
      v-if="store.settings"
      v-model="date"
      :first="store.settings.first_date"
      :last="store.settings.last_date"
      :today="store.settings.today"
      :around="1"
    />
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="pending" :label="$t('common.loading')" :rows="1" />
    <p v-else-if="!offered?.length" class="text-muted">{{ $t('journey.empty') }}</p>
    <div v-else class="flex max-h-48 flex-wrap gap-2 overflow-y-auto p-1">
      <UiChip
        v-for="leg in offered"
        :key="leg.departure_id"
        :pressed="places.has(leg.departure_id)"
        :disabled="chosen.length >= most && !places.has(leg.departure_id)"
        @click="toggle(leg)"
      >
        <span v-if="places.has(leg.departure_id)" class="me-1.5 font-semibold">{{ places.get(leg.departure_id) }}.</span>
        {{ leg.service }}<span class="ms-1.5 text-muted">{{ clockTime(leg.departs_at) }}</span>
      </UiChip>
    </div>
  </fieldset>
</template>
