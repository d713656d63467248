<script setup lang="ts">
// The four figures of a month that an owner looks for first.
import { computed } from 'vue'
import { money, type Amount } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import StatTile from '../../ui/StatTile.vue'
import { changeOf, sumByCurrency } from './accounts'
import type { AccountTotal, MonthTotals } from './api'

const { totals } = defineProps<{ totals: MonthTotals }>()

const format = useFormat()

const changes = (isIncluded: (account: AccountTotal) => boolean): Amount[] => totals.accounts.filter(isIncluded).map(changeOf)
const sumText = (amounts: Amount[]): string => sumByCurrency(amounts).map(money).join(' / ') || format.money(0)

const figures = computed((): Record<string, Amount[]> => ({
  earned: changes(({ type }) => type === 'revenue'),
  deferred: changes(({ role }) => role === 'deferred_fares' || role === 'deferred_passes'),
  tax: totals.tax.map(({ tax }) => tax),
  receivable: changes(({ role }) => role === 'receivables'),
}))
</script>

<template>
  <div class="grid gap-3 sm:grid-cols-2 xl:grid-cols-4">
    <StatTile v-for="(amounts, name) in figures" :key="name" :label="$t(`c.monthEnd.figures.${name}`)" :value="sumText(amounts)" :data-figure="name">
      {{ $t(`c.monthEnd.figureNotes.${name}`) }}
    </StatTile>
  </div>
</template>
