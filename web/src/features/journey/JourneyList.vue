<script setup lang="ts">
// Journeys with their filters and order. `arriveBy` puts the latest arrival first. The `filters` slot takes further chips.
import { computed, nextTick, onScopeDispose, ref, useId, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Journey } from '@/api/types'
import { useStages } from '@/composables/useStages'
import SegmentedChoice from '@/features/search/SegmentedChoice.vue'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import AssumedNote from './AssumedNote.vue'
import JourneyCard from './JourneyCard.vue'
import { filterCount, filtered, journeyKey, noFilter, sorted, type SortBy } from './journeyFilter'
import JourneyFilters from './JourneyFilters.vue'
import type { Party } from './legOffers'
import { useListOptions } from './useListOptions'
import { useRowLimit } from './useRowLimit'

const { journeys, party, arriveBy } = defineProps<{ journeys: readonly Journey[]; date: string; party: Party; arriveBy?: boolean; eachWay?: boolean; bothWays?: boolean }>()
defineEmits<{ choose: [journey: Journey, classes: string[]] }>()

const { t } = useI18n()
const filtersId = useId()
const list = useTemplateRef<HTMLElement>('list')
const filtersButton = useTemplateRef<{ $el: HTMLElement }>('filtersButton')
const opened = ref<string>()
const filtersShown = ref(false)
// On a narrow screen the filters are behind their button, and are not rendered until it is pressed.
const narrow = globalThis.matchMedia?.('(width < 64rem)')
const hasFilters = ref(!narrow?.matches)
const renderFilters = (): void => void (hasFilters.value = true)
narrow?.addEventListener('change', renderFilters)
onScopeDispose(() => narrow?.removeEventListener('change', renderFilters))

const sorts = computed<[SortBy, ...SortBy[]]>(() => [arriveBy ? 'arrival' : 'departure', 'duration', 'price'])
const sortOptions = computed(() => sorts.value.map((value) => ({ value, text: t(`journey.sorts.${value}`) })))
const { filter, sortBy } = useListOptions(() => sorts.value)

const shown = computed(() => sorted(filtered(journeys, filter.value, party), sortBy.value, filter.value, party))
const hasChanges = computed(() => shown.value.some(({ legs }) => legs.length > 1))
const { limit: rowLimit, renderAll } = useRowLimit(() => journeys)
const stage = useStages(1)
const limit = computed(() => (stage.value ? rowLimit.value : 0))
const rowsToCome = computed(() => Math.max(shown.value.length - limit.value, 0))

function toggle(key: string): void {
  opened.value = opened.value === key ? undefined : key
}

function closeFilters(): void {
  filtersShown.value = false
  filtersButton.value?.$el.focus()
}

async function focusFirst(): Promise<void> {
  renderAll()
  await nextTick()
  const target = list.value?.querySelector<HTMLElement>('[data-choice]:enabled') ?? list.value?.querySelector('button')
  target?.focus()
}

defineExpose({ focusFirst })
</script>

<template>
  <div class="grid grid-cols-[auto_1fr] items-start gap-x-2 gap-y-1.5 lg:grid-cols-[15.5rem_1fr_auto] lg:grid-rows-[auto_1fr] lg:gap-x-6 lg:gap-y-3">
    <UiButton
      ref="filtersButton"
      class="min-h-10.5! gap-1! px-3! text-sm max-[359px]:px-1.5! lg:hidden!"
      :aria-expanded="filtersShown"
      :aria-controls="filtersId"
      @click="filtersShown = !filtersShown"
    >
      {{ $t('journey.filters') }}
      <span v-if="filterCount(filter)" class="min-w-5 rounded-full bg-rail text-xs leading-5 text-white">{{ filterCount(filter) }}</span>
    </UiButton>
    <div :id="filtersId" class="max-lg:card max-lg:col-span-full max-lg:row-start-2 max-lg:p-3 lg:row-span-2" :class="{ 'max-lg:hidden': !filtersShown }">
      <JourneyFilters v-if="hasFilters || filtersShown" v-model="filter" :journeys="journeys"><slot name="filters" /></JourneyFilters>
      <UiButton variant="primary" class="sticky bottom-2 w-full lg:hidden!" @click="closeFilters">
        {{ $t('journey.show', { count: shown.length }, shown.length) }}
      </UiButton>
    </div>
    <SegmentedChoice v-model="sortBy" :label="$t('journey.sort')" :options="sortOptions" class="col-start-2 row-start-1 lg:col-start-3" />
    <p class="text-[0.8125rem] text-muted max-lg:col-span-full lg:col-start-2 lg:row-start-1 lg:self-center lg:text-base" role="status">
      {{ $t(hasChanges ? 'journey.countAll' : 'journey.count', { count: shown.length }, shown.length) }} ·
      {{ $t(bothWays ? 'journey.forRoundTrip' : party.hasTotals ? (eachWay ? 'journey.forPartyEachWay' : 'journey.forParty') : eachWay ? 'journey.perPersonEachWay' : 'journey.perPerson') }}
    </p>
    <div ref="list" class="col-span-2 min-w-0 space-y-2 sm:space-y-3" :aria-busy="rowsToCome > 0">
      <JourneyCard
        v-for="journey in shown.slice(0, limit)"
        :key="journeyKey(journey)"
        :journey="journey"
        :date="date"
        :party="party"
        :open="opened === journeyKey(journey)"
        @toggle="toggle(journeyKey(journey))"
        @choose="$emit('choose', journey, $event)"
      />
      <!-- About their height, which keeps what follows the list from jumping. -->
      <div v-if="rowsToCome" :style="{ height: `${rowsToCome * 8}rem` }" />
      <UiEmpty v-if="!shown.length" :heading="$t('journey.emptyFiltered')" :text="$t('journey.emptyFilteredText')">
        <UiButton variant="quiet" @click="filter = noFilter()">{{ $t('journey.reset') }}</UiButton>
      </UiEmpty>
      <AssumedNote :fares="shown.some((journey) => journey.fares_assumed)" :formation="shown.some((journey) => journey.formation_assumed)" />
      <slot />
    </div>
  </div>
</template>
