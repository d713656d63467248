<script setup lang="ts">
import { computed } from 'vue'
import type { RouteLocationRaw } from 'vue-router'
import type { List } from '../../composables/useList'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import { isSortable, reportKinds, type Field, type Figures, type Report, type ReportName } from './reportKinds'
import { rawNumber, useFigures } from './useFigures'

const { list, name } = defineProps<{ name: ReportName; list: List<Figures, object, { report: Report }> }>()

const figures = useFigures()

const columns = computed<Column<Figures>[]>(() => {
  const report = list.page?.report
  if (!report) return []
  const { bars, line } = reportKinds[name]
  const onPhone: (Field | undefined)[] = [...bars, line, 'peak_permille', 'tax_permille', 'passengers', 'units', 'redeemed']
  return (report.columns as Field[])
    .filter((field) => field !== 'until' && field !== 'departure_id' && field !== 'tax_country')
    // The API has the country last, so that the older columns keep their places.
    .flatMap((field): Field[] => (field === 'tax_permille' ? ['tax_country', field] : [field]))
    .map((field) => {
      const numeric = field.endsWith('_permille') || rawNumber(report.rows[0]?.[field]) !== undefined
      const isEndOfRun = report.columns.includes('departure_id') && (field === 'origin' || field === 'destination')
      return {
        id: field,
        header: figures.title(report, field),
        text: (row) => figures.text(row, field),
        numeric,
        sortable: isSortable(report, field, numeric),
        secondary: isEndOfRun || field === 'net' || (numeric && !onPhone.includes(field) && (report.columns.length > 5 || field === 'refunded_tickets' || field === 'gift_cards')),
      }
    })
})

const segmentsOf = ({ departure_id }: Figures): RouteLocationRaw | undefined =>
  departure_id === undefined ? undefined : { query: { ...(list.filters as Record<string, string>), class: undefined, departure: departure_id } }
</script>

<template>
  <DataTable :label="$t(`c.reports.names.${name}`)" :columns="columns" :list="list" :row-link="segmentsOf" :empty-heading="$t(`c.reports.empty.${name}`)">
    <template #from="{ row }"><span class="whitespace-nowrap">{{ figures.text(row, 'from') }}</span></template>
    <template #date="{ row }"><span class="whitespace-nowrap">{{ row.date }}</span></template>
  </DataTable>
</template>
