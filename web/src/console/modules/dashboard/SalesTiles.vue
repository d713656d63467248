<script setup lang="ts">
import { computed } from 'vue'
import { locale } from '@/i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useFormat } from '../../composables/useFormat'
import StatTile from '../../ui/StatTile.vue'
import type { Dashboard } from './api'

const { sales } = defineProps<{ sales: NonNullable<Dashboard['sales']> }>()

const format = useFormat()
const access = useAccessStore()

const tiles = computed(() => {
  const { today, last_week: lastWeek } = sales
  const query = { from: today.date, until: today.date }
  const report = { path: '/reports/sales', query }
  const links = {
    tickets: report,
    revenue: report,
    orders: access.may('listAnyOrders') ? { path: '/orders', query: { ...query, status: 'TICKETED,REFUNDED,CHANGED' } } : report,
    refunded_tickets: access.may('getRefundsReport') ? { path: '/reports/refunds', query } : report,
  }
  return (['tickets', 'revenue', 'orders', 'refunded_tickets'] as const).map((name) => {
    const numberOf = (day: typeof today) => (name === 'revenue' ? day.revenue.amount : day[name])
    const textOf = (day: typeof today) => (name === 'revenue' ? money(day.revenue) : format.number(day[name]))
    const change = numberOf(lastWeek) > 0 ? numberOf(today) / numberOf(lastWeek) - 1 : undefined
    return { name, to: links[name], value: textOf(today), before: textOf(lastWeek), change, isBetter: (change ?? 0) * (name === 'refunded_tickets' ? -1 : 1) >= 0 }
  })
})
const changeText = (change: number) => change.toLocaleString(locale.value, { style: 'percent', signDisplay: 'exceptZero' })
</script>

<template>
  <section :aria-label="$t('c.dashboard.sales.heading')" class="grid grid-cols-2 gap-3 lg:grid-cols-4 lg:gap-4">
    <StatTile v-for="tile in tiles" :key="tile.name" :label="$t(`c.dashboard.sales.${tile.name}`)" :value="tile.value" :to="tile.to">
      <span v-if="tile.change !== undefined" class="me-1 font-medium" :class="tile.isBetter ? 'text-rail' : 'text-danger'">{{ changeText(tile.change) }}</span>
      {{ $t('c.dashboard.sales.lastWeek', { value: tile.before }) }}
    </StatTile>
  </section>
</template>
