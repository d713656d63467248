<script setup lang="ts">
// Where and when a flight or train leaves and arrives.
import type { Trip } from './trips'
import { usePlaceName } from './usePlaceName'

const { trip } = defineProps<{ trip: Trip }>()
const from = usePlaceName(() => trip.from, () => trip.isTrain)
const to = usePlaceName(() => trip.to, () => trip.isTrain)
</script>

<template>
  <span v-if="trip.departs || trip.arrives" class="block font-semibold tabular-nums">{{ [trip.departs, trip.arrives].join(' – ') }}</span>
  <span v-if="trip.expected.length" class="block font-semibold text-danger tabular-nums">{{ $t('a.tasks.result.expected', { times: trip.expected.join(' – ') }) }}</span>
  <span v-if="from || to" class="block">{{ from }} → {{ to }}</span>
  <span v-if="trip.date" class="block text-sm text-muted">{{ trip.date }}</span>
</template>
