<script setup lang="ts">
// One user's balance day by day, and the statements for those days.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import RangeFields from '@/console/modules/reports/RangeFields.vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useLive } from '../../shared/live'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { listDays, rootOf, userQueryOf, type Day, type Payer } from './api'
import ExportMenu from './ExportMenu.vue'
import { useDays } from './useDays'

const { payer } = defineProps<{ payer: Payer }>()

const { t } = useI18n()
const { presets } = useDays()
const range = useUrlState({ ...presets[0][1] })
const days = useResource((signal) => listDays(payer, range, signal), { watch: () => JSON.stringify(range) })
useLive(['money'], days.reload, 2_000)

const query = computed(() => ({ ...userQueryOf(payer), ...range }))
const columns = computed((): Column<Day>[] => [
  { id: 'day', header: t('a.billing.days.day') },
  ...(['opening', 'credits', 'debits', 'closing'] as const).map((id) => ({
    id, header: t(`a.billing.days.${id}`), numeric: true, secondary: id === 'opening', text: (row: Day) => ledgerAmount(row[id]),
  })),
])
</script>

<template>
  <FilterBar>
    <RangeFields v-model:from="range.from" v-model:until="range.until" :label="t('a.billing.range')" :presets="presets" />
    <ExportMenu :label="t('a.billing.days.statement')" :root="rootOf(payer)" table="statement" :query="query" />
    <ExportMenu :label="t('a.billing.days.reconciliation')" :root="rootOf(payer)" table="reconciliation" :query="query" />
  </FilterBar>
  <AsyncContent v-slot="{ data }" :of="days">
    <UiNotice v-if="data.more" tone="warn">{{ t('a.billing.cut') }}</UiNotice>
    <DataTable :label="t('a.billing.tabs.days')" :columns="columns" :rows="[...data.days].reverse()" :empty-heading="t('a.billing.days.none')" />
    <p class="text-sm text-muted">{{ t('a.billing.days.note') }}</p>
  </AsyncContent>
</template>
