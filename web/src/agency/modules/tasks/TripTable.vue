<script setup lang="ts">
// Flights or trains with their times, classes and seats. `query` has the limits of an availability.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import StatusTag from '@/console/ui/StatusTag.vue'
import { duration } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import CabinFares from './CabinFares.vue'
import { isEmpty, type JsonObject } from './resultShape'
import TripEnds from './TripEnds.vue'
import { isOnSale, withinLimits, type Cabin, type Fare, type Trip } from './trips'
import { useFieldText } from './useFieldText'

const { trips, query = undefined } = defineProps<{ trips: Trip[]; label: string; query?: JsonObject }>()

const step = 30
const { t } = useI18n()
const text = useFieldText()
const showsAll = ref(false)
const limit = ref(step)

const offersIn = (list: Trip[]): number => list.reduce((sum, { cabins }) => sum + Math.max(cabins.length, 1), 0)
const rows = computed(() => (query && !showsAll.value ? withinLimits(trips, query) : trips))
const hidden = computed(() => offersIn(trips) - offersIn(rows.value))
const isRail = computed(() => trips.every(({ isTrain }) => isTrain))
const hasEnds = computed(() => trips.some(({ from, to, date, departs, arrives }) => from || to || date || departs || arrives))
const hasCabins = computed(() => trips.some(({ cabins }) => cabins.length))

const signs = new Map([['A', 'plenty'], ['0', 'none'], ['L', 'waitlist'], ['Q', 'request'], ['R', 'request'], ['S', 'closed'], ['C', 'closed'], ['X', 'closed']])
const isUnavailable = ({ seats }: Cabin): boolean => signs.has(seats) && seats !== 'A'
const hasChoice = (fares: Fare[]): boolean => fares.length > 1 || fares.some(({ refundable, changeable }) => refundable === false || changeable === false)
function disruptionText({ disruption, delayMinutes }: Trip): string {
  if (disruption === 'cancelled') return t('a.tasks.result.trainCancelled')
  return disruption === 'delayed' && delayMinutes > 0 ? t('a.tasks.result.late', { time: duration(delayMinutes) }) : text.value('status', disruption)
}
function seatsText(seats: string): string {
  if (!query) return `${text.label('seat')} ${seats}`
  if (signs.has(seats)) return t(`a.tasks.seats.${signs.get(seats)}`)
  return /^\d+$/.test(seats) ? t('a.tasks.seats.count', { n: seats }) : seats
}
</script>

<template>
  <div class="@container min-w-0 space-y-2">
    <table v-if="rows.length" :aria-label="label" class="w-full border-collapse wrap-anywhere">
      <thead class="text-sm text-muted @max-lg:sr-only">
        <tr class="*:pe-4 *:pb-1.5 *:text-start *:font-medium">
          <th scope="col" class="w-40">{{ text.label(isRail ? 'train' : 'flight') }}</th>
          <th v-if="hasEnds" scope="col" class="w-44">{{ t('a.tasks.result.ends') }}</th>
          <th v-if="hasCabins" scope="col">{{ text.label(isRail ? 'class' : 'cabin') }}{{ query ? ` / ${text.label('seats')}` : '' }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(trip, index) in rows.slice(0, limit)" :key="index" class="grid-cols-2 gap-2 border-t border-line align-top @max-lg:grid @max-lg:py-3 @lg:*:py-3 @lg:*:not-last:pe-4">
          <td>
            <span class="block font-semibold">{{ trip.number }}</span>
            <StatusTag v-if="trip.disruption" :tone="trip.disruption === 'cancelled' ? 'danger' : 'warn'">{{ disruptionText(trip) }}</StatusTag>
            <span v-if="trip.status" class="block">{{ text.value('status', trip.status) }}</span>
            <span v-for="(value, key) in trip.rest" :key="key" class="block text-sm whitespace-pre-line text-muted">{{ text.label(key) }} {{ text.value(key, value, trip.rest['currency']) }}</span>
          </td>
          <td v-if="hasEnds" class="@max-lg:text-end"><TripEnds :trip="trip" /></td>
          <td v-if="hasCabins" class="col-span-2">
            <ul v-if="!query || isOnSale(trip)" class="flex flex-wrap items-start gap-1.5 text-sm">
              <li v-for="(cabin, at) in trip.cabins" :key="at" class="rounded-lg border border-line px-2.5 py-1" :class="isUnavailable(cabin) ? 'border-dashed text-muted' : 'bg-paper'">
                <b class="font-semibold">{{ text.value(trip.isTrain ? 'class' : 'cabin', cabin.code) }}</b> {{ cabin.seats && seatsText(cabin.seats) }}
                <CabinFares v-if="cabin.fares && hasChoice(cabin.fares)" :fares="cabin.fares" />
                <span v-else-if="cabin.fare" class="block tabular-nums">{{ text.value('fare', cabin.fare, cabin.rest['currency'] ?? trip.rest['currency']) }}</span>
                <span v-if="!isEmpty(cabin.rest)" class="block text-muted">{{ text.value('', cabin.rest) }}</span>
              </li>
            </ul>
          </td>
        </tr>
      </tbody>
    </table>
    <UiButton v-if="rows.length > limit" variant="quiet" @click="limit += 4 * step">{{ t('a.tasks.result.more', { count: rows.length - limit }) }}</UiButton>
    <p v-if="hidden" class="flex flex-wrap items-center gap-x-2 text-sm text-muted">
      {{ t('a.tasks.result.hidden', { n: hidden }) }}
      <UiButton variant="quiet" @click="showsAll = true">{{ t('a.tasks.result.showAll') }}</UiButton>
    </p>
  </div>
</template>
