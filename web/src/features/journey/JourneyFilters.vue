<script setup lang="ts">
// The filters that the journeys give a choice in, as one tab stop. The slot takes further chips.
import { computed, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Journey, Leg } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import RovingToolbar from '@/features/search/RovingToolbar.vue'
import { placeName } from '@/i18n/placeName'
import UiChip from '@/ui/UiChip.vue'
import { filterCount, noFilter, periodOf, periods, type FilterList, type JourneyFilter } from './journeyFilter'
import { legOffers } from './legOffers'

type Choice = [value: string, text: string]

const { journeys } = defineProps<{ journeys: readonly Journey[] }>()
const filter = defineModel<JourneyFilter>({ required: true })

const { t, te } = useI18n()
const className = useClassName()
const id = useId()

const stationChoice = (station: Leg['from'] | undefined): Choice => [station?.code ?? '', placeName(station)]
// A feed's services keep the first name of their line as their kind.
function kindChoice(kind: string): Choice {
  const lines = new Set(journeys.flatMap(({ legs }) => legs.filter((leg) => leg.kind === kind).map((leg) => leg.line?.name)))
  const [line] = lines
  return [kind, te(`journey.kinds.${kind}`) ? t(`journey.kinds.${kind}`) : (lines.size === 1 && line) || kind]
}

function group(list: FilterList, label: string, found: Choice[]): { list: FilterList; label: string; choices: Choice[] } {
  const choices = new Map(found)
  // One chosen on another day must stay visible, to be switched off.
  for (const value of filter.value[list]) if (!choices.has(value)) choices.set(value, value)
  return { list, label: t(label), choices: [...choices] }
}

const groups = computed(() => {
  const usedPeriods = new Set<string>([...journeys.map(periodOf), ...filter.value.period])
  const offers = journeys.flatMap((journey) => journey.legs.flatMap((_, index) => legOffers(journey, index)))
  const kinds = [...journeys.flatMap(({ legs }) => legs.map((leg) => leg.kind)), ...filter.value.kind].filter(Boolean).sort()
  return [
    group('from_station', 'journey.departureStation', journeys.map(({ legs }) => stationChoice(legs[0]?.from))),
    group('to_station', 'journey.arrivalStation', journeys.map(({ legs }) => stationChoice(legs.at(-1)?.to))),
    group('period', 'journey.time', periods.filter((period) => usedPeriods.has(period)).map((period) => [period, t(`journey.period.${period}`)])),
    group('kind', 'journey.kind', [...new Set(kinds)].map(kindChoice)),
    group('class', 'journey.classes', offers.map((offer) => [offer.class, className(offer)])),
  ].filter(({ list, choices }) => choices.length > 1 || filter.value[list].length > 0)
})

function toggle(list: FilterList, value: string): void {
  const chosen = filter.value[list]
  filter.value = { ...filter.value, [list]: chosen.includes(value) ? chosen.filter((other) => other !== value) : [...chosen, value] }
}
</script>

<template>
  <RovingToolbar :label="$t('journey.filters')" class="space-y-4 max-lg:[&_button]:scroll-mb-16">
    <div class="flex flex-wrap gap-2">
      <UiChip :pressed="filter.onlyAvailable" @click="filter = { ...filter, onlyAvailable: !filter.onlyAvailable }">
        {{ $t('journey.onlyAvailable') }}
      </UiChip>
      <slot />
    </div>
    <div v-for="{ list, label, choices } in groups" :key="list" role="group" :aria-labelledby="`${id}-${list}`">
      <p :id="`${id}-${list}`" class="mb-1.5 text-sm text-muted">{{ label }}</p>
      <div class="flex flex-wrap gap-2">
        <UiChip v-for="[value, text] in choices" :key="value" :pressed="filter[list].includes(value)" class="px-3!" @click="toggle(list, value)">
          <span class="text-start leading-tight break-keep whitespace-normal">{{ text }}</span>
        </UiChip>
      </div>
    </div>
    <!-- Not removed or disabled when it has done its work, which would drop the focus. -->
    <button
      type="button"
      :aria-disabled="!filterCount(filter)"
      class="min-h-11 text-rail underline underline-offset-4 aria-disabled:text-muted aria-disabled:no-underline"
      @click="filter = noFilter()"
    >
      {{ $t('journey.reset') }}
    </button>
  </RovingToolbar>
</template>
