<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/console/composables/useFormat'
import StatTile from '@/console/ui/StatTile.vue'
import { useAccessStore } from '@/stores/access'
import type { Chart } from './api'

const { chart } = defineProps<{ chart: Chart }>()

const format = useFormat()
const access = useAccessStore()
const departure = computed(() => chart.departure)
const checkedIn = computed(() => chart.tickets.filter(({ status }) => status === 'checked_in').length)
</script>

<template>
  <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
    <StatTile :label="$t('c.departures.sold')" :value="format.number(departure.sold)" :to="access.may('listAnyOrders') ? `/orders?departure=${departure.departure_id}` : undefined">
      {{ $t('c.departures.seatCount', { count: format.number(departure.seats) }, departure.seats) }}
      <template v-if="departure.held"> · {{ $t('c.departures.held', { count: departure.held }) }}</template>
    </StatTile>
    <StatTile :label="$t('c.departures.load')" :value="format.percent(departure.peak_permille / 1000)">
      {{ $t('c.departures.meanLoad', { load: format.percent(departure.load_permille / 1000) }) }}
    </StatTile>
    <StatTile :label="$t('c.departures.checkedIn')" :value="format.number(checkedIn)" />
    <StatTile :label="$t('c.departures.tabs.waitlist')" :value="format.number(departure.waiting_passengers)" :tone="departure.waiting_orders ? 'warn' : undefined">
      {{ $t('c.departures.waitingOrders', { count: departure.waiting_orders }, departure.waiting_orders) }}
    </StatTile>
  </div>
</template>
