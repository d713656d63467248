<script setup lang="ts">
// Who gets on and off at the chosen stop, or whoever matches the search.
import { computed, ref } from 'vue'
import { ChevronRight } from '@lucide/vue'
import { clockTime } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import { matchesSearch } from '../departures/passengerSearch'
import type { DriverDeparture } from '../gate/api'
import PassengerList from './PassengerList.vue'
import type { PassengerRow } from './useRun'

const { stops, passengers } = defineProps<{ stops: DriverDeparture['stops']; passengers: PassengerRow[] }>()
const stop = defineModel<number>({ required: true })

// It stays out of the URL, because it may be a name.
const search = ref('')

const served = computed(() => stops.map((each, index) => ({ ...each, index })).filter((each) => each.served))
const next = computed(() => served.value.find(({ index }) => index > stop.value))
const boarding = computed(() => passengers.filter(({ from }) => from === stop.value))
const alighting = computed(() => passengers.filter(({ to, state }) => to === stop.value && state !== 'no_show'))
const checkedIn = computed(() => passengers.filter(({ state, from, to }) => state === 'checked_in' && from <= stop.value && stop.value < to))
const matching = computed(() => passengers.filter(({ name, reference, former_reference = '', ticket }) => matchesSearch(search.value, { name, references: [reference, former_reference], seat: ticket.seat })))
</script>

<template>
  <div class="flex gap-2">
    <select v-model="stop" :aria-label="$t('c.driver.stop')" class="control min-w-0 flex-1 font-semibold">
      <option v-for="each in served" :key="each.index" :value="each.index">{{ clockTime(each.expected_at) }} {{ placeName(each.station) }}</option>
    </select>
    <UiButton :disabled="!next" :aria-label="$t('c.driver.nextStop')" @click="stop = next!.index"><ChevronRight class="size-5" aria-hidden="true" /></UiButton>
  </div>
  <input v-model.trim="search" type="search" :aria-label="$t('c.driver.search')" :placeholder="$t('c.driver.search')" autocomplete="off" autocorrect="off" class="control" />
  <PassengerList v-if="search" :heading="$t('c.driver.found', { count: matching.length })" :rows="matching" shows="both" />
  <template v-else>
    <PassengerList
      v-if="next"
      :heading="$t('c.driver.boarding', { count: checkedIn.filter(({ from }) => from === stop).length, all: boarding.length })"
      :description="$t('c.driver.onBoard', { count: checkedIn.length })"
      :rows="boarding"
      shows="to"
    />
    <PassengerList v-if="stop !== served[0]?.index" :heading="$t('c.driver.alighting', { count: alighting.length })" :rows="alighting" shows="from" />
  </template>
</template>
