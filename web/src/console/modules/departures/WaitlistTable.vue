<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import UiButton from '@/ui/UiButton.vue'
import type { Chart } from './api'
import OrderLink from './OrderLink.vue'
import { rangeText } from './stops'
import { useChartText } from './useChartText'

const rowsAtOnce = 200

const { chart } = defineProps<{ chart: Chart }>()

const { t } = useI18n()
const format = useFormat()
const { className } = useChartText()
const shownMax = ref(rowsAtOnce)

// The choices of one order share its position.
const positions = computed(() => new Map([...new Set(chart.waitlist.map(({ order_id }) => order_id))].map((id, index) => [id, index + 1])))
const columns = computed((): Column<Chart['waitlist'][number]>[] => [
  { id: 'position', header: t('c.departures.waitlist.position'), text: (row) => positions.value.get(row.order_id), secondary: true },
  { id: 'reference', header: t('c.departures.reference') },
  { id: 'journey', header: t('c.departures.journey'), text: (row) => rangeText(chart.stops, row) },
  { id: 'class', header: t('c.departures.class'), text: (row) => className(chart, row.class) + (row.accepts_standing ? ` (${t('c.departures.waitlist.standing')})` : '') },
  { id: 'passengers', header: t('c.departures.waitlist.passengers'), numeric: true },
  { id: 'paid', header: t('c.departures.waitlist.paidAt'), text: (row) => format.dateTime(row.paid_at), secondary: true },
  { id: 'deadline', header: t('c.departures.waitlist.deadline'), text: (row) => format.dateTime(row.closes_at), secondary: true },
])
</script>

<template>
  <p v-if="chart.waitlist.length" class="text-muted">{{ $t('c.departures.waitlist.rule') }}</p>
  <DataTable :label="$t('c.departures.tabs.waitlist')" :columns="columns" :rows="chart.waitlist.slice(0, shownMax)" :empty-heading="$t('c.departures.waitlist.empty')">
    <template #reference="{ row }"><OrderLink :order="row" /></template>
  </DataTable>
  <UiButton v-if="chart.waitlist.length > shownMax" @click="shownMax += rowsAtOnce">{{ $t('c.departures.boarding.more') }}</UiButton>
</template>
