<script setup lang="ts">
// The months of the books, newest first.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { yearMonthText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import LinkButton from '../../ui/LinkButton.vue'
import { monthEndApi, type Month } from './api'
import MonthStatus from './MonthStatus.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const months = useResource((signal) => monthEndApi.months(signal))

const columns = computed<Column<Month>[]>(() => [
  { id: 'month', header: t('c.monthEnd.month'), text: ({ month }) => yearMonthText(month) },
  { id: 'status', header: t('c.monthEnd.status') },
  { id: 'closed_at', header: t('c.monthEnd.closedAt'), text: ({ closed_at }) => closed_at && format.dateTime(closed_at), secondary: true },
  { id: 'closed_by', header: t('c.monthEnd.closedBy'), secondary: true },
])
const linkOf = ({ month }: Month): string | undefined => (access.may('getAccountingMonth') ? `/month-end/${month}` : undefined)
</script>

<template>
  <ConsolePage :description="t('c.monthEnd.description')">
    <template v-if="access.may('getChartOfAccounts')" #actions>
      <LinkButton to="/month-end/chart">{{ t('c.monthEnd.chart.title') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="months">
      <DataTable :label="t('c.monthEnd.months')" :columns="columns" :rows="data.months" :row-key="(row) => row.month" :row-link="linkOf">
        <template #status="{ row }"><MonthStatus :status="row.status" /></template>
      </DataTable>
    </AsyncContent>
  </ConsolePage>
</template>
