<script setup lang="ts">
// How the finished tasks of a period were spread over the terminals.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useLive } from '../../shared/live'
import { loadSpread, type TerminalShare } from './api'

const periodHours: Record<string, number> = { day: 24, week: 7 * 24, month: 30 * 24 }

const { t } = useI18n()
const format = useFormat()
const filters = useUrlState({ period: 'day', office: '' })
const spread = useResource((signal) => loadSpread(periodHours[filters.period] ?? 24, signal), { watch: () => filters.period })
useLive(['task', 'terminal'], spread.reload, 5_000)

const periods = computed(() => Object.keys(periodHours).map((value) => ({ value, text: t(`a.allocation.periods.${value}`) })))
const offices = computed(() => [
  { value: '', text: t('c.ui.all') },
  ...[...new Set(spread.data?.map(({ office }) => office))].sort().map((value) => ({ value, text: value })),
])
const rows = computed(() => spread.data?.filter(({ office }) => !filters.office || office === filters.office) ?? [])
const total = computed(() => rows.value.reduce((sum, { tasks }) => sum + tasks, 0))
const most = computed(() => rows.value[0]?.tasks ?? 0)
const summary = computed(() => ({
  total: format.number(total.value),
  terminals: format.number(rows.value.length),
  most: format.number(most.value),
  least: format.number(rows.value.at(-1)?.tasks ?? 0),
}))

const columns = computed((): Column<TerminalShare>[] => [
  { id: 'terminal', header: t('a.ui.terminal'), text: ({ office, pid }) => `${office} · ${pid}`, sortable: true },
  { id: 'tasks', header: t('a.allocation.tasks'), text: ({ tasks }) => format.number(tasks), sortBy: ({ tasks }) => tasks, sortable: true, numeric: true },
  { id: 'share', header: t('a.allocation.share') },
  { id: 'online', header: t('a.ui.status'), secondary: true },
  { id: 'weight', header: t('a.allocation.weight'), numeric: true, secondary: true },
  {
    id: 'seconds',
    header: t('a.allocation.meanTime'),
    text: ({ seconds }) => (seconds === undefined ? '—' : `${seconds.toFixed(1)} ${t('a.settings.units.s')}`),
    sortBy: ({ seconds }) => seconds ?? -1,
    sortable: true,
    numeric: true,
    secondary: true,
  },
])
</script>

<template>
  <PageSection :heading="$t('a.allocation.spread')" :description="$t('a.allocation.spreadText')">
    <AsyncContent :of="spread" :empty="!spread.data?.length" :empty-heading="$t('a.allocation.noTerminals')">
      <template #empty><LinkButton to="/terminals">{{ $t('a.allocation.toTerminals') }}</LinkButton></template>
      <template #default>
        <div class="space-y-3">
          <FilterBar>
            <UiSelect v-model="filters.period" :label="$t('a.allocation.period')" :options="periods" />
            <UiSelect v-model="filters.office" :label="$t('a.ui.office')" :options="offices" />
          </FilterBar>
          <p class="text-muted">{{ $t('a.allocation.summary', summary) }}</p>
          <DataTable
            :label="$t('a.allocation.spread')"
            :columns="columns"
            :rows="rows"
            :row-key="(row) => row.terminal_id"
            :row-link="(row) => `/terminals/${row.terminal_id}`"
            class="*:max-h-[28rem]"
          >
            <template #share="{ row }">
              <span class="flex items-center gap-2">
                <span class="h-2 w-10 rounded-full bg-line sm:w-48" aria-hidden="true">
                  <span class="block h-full rounded-full bg-rail" :style="{ width: `${most && (100 * row.tasks) / most}%` }" />
                </span>
                {{ format.percent(total && row.tasks / total) }}
              </span>
            </template>
            <template #online="{ row }">
              <StatusTag :tone="row.online ? 'good' : 'neutral'">{{ $t(row.online ? 'a.allocation.online' : 'a.allocation.offline') }}</StatusTag>
            </template>
          </DataTable>
        </div>
      </template>
    </AsyncContent>
  </PageSection>
</template>
