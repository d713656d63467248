<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { latenessText } from '@/features/compensation/latenessText'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import PageTabs from '../../ui/PageTabs.vue'
import StatusTag from '../../ui/StatusTag.vue'
import OrderLink from '../departures/OrderLink.vue'
import { compensationApi, pages, type Claim } from './api'

const { t } = useI18n()
const list = useList({ load: ({ cursor }, signal) => compensationApi.claims(cursor, signal) })
const columns = computed<Column<Claim>[]>(() => [
  { id: 'booking', header: t('c.compensation.booking') },
  { id: 'journey', header: t('c.compensation.journey'), secondary: true },
  { id: 'due', header: t('c.compensation.due'), numeric: true },
  { id: 'paid', header: t('c.compensation.paid'), numeric: true },
])

const tones = { open: 'warn', atCounter: 'warn', settled: 'good', lapsed: 'neutral' } as const
function stateOf({ due, paid, due_at_counter }: Claim): keyof typeof tones {
  if (due.amount) return 'open'
  if (due_at_counter?.amount) return 'atCounter'
  return paid.amount ? 'settled' : 'lapsed'
}
</script>

<template>
  <ConsolePage :description="t('c.compensation.description')">
    <PageTabs :label="t('c.compensation.title')" :paths="pages" />
    <DataTable :label="t('c.compensation.title')" :columns="columns" :list="list" :row-key="(row) => row.order_id" :empty-heading="t('c.compensation.empty')" :empty-text="t('c.compensation.emptyText')">
      <template #booking="{ row }">
        <OrderLink :order="row" class="block" />
        <StatusTag :tone="tones[stateOf(row)]">{{ t(`c.compensation.states.${stateOf(row)}`) }}</StatusTag>
      </template>
      <template #journey="{ row }">
        <p v-for="journey in row.journeys" :key="journey.journey_id">
          {{ placeName(journey.departure.station) }} – {{ placeName(journey.arrival.station) }} · {{ dayText(dayOf(journey.departure.booked)) }} {{ clockTime(journey.departure.booked) }}
          <span class="block text-sm text-muted">{{ latenessText(journey) }}</span>
        </p>
      </template>
      <template #due="{ row }">{{ money(row.due) }}</template>
      <template #paid="{ row }">
        {{ money(row.paid) }}
        <span v-if="row.due_at_counter?.amount" class="block text-sm whitespace-normal text-muted">{{ t('c.compensation.dueAtCounter', { amount: money(row.due_at_counter) }) }}</span>
      </template>
    </DataTable>
  </ConsolePage>
</template>
