<script setup lang="ts">
// The seats that the quota plan in force protects on a departure, and for whom.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useFormat } from '@/console/composables/useFormat'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { duration } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import type { Chart } from './api'
import { rangeText, stopName } from './stops'
import { useChartText } from './useChartText'

type Protection = NonNullable<Chart['quota']>['protections'][number]

const { chart } = defineProps<{ chart: Chart }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const { className } = useChartText()
const editor = useRouter().resolve('/catalog/quotas')

const conditions = ({ segments_min, boards_at, channels }: Protection) =>
  [
    segments_min > 0 && t('c.departures.quota.minSegments', { count: segments_min }),
    boards_at.length > 0 && t('c.departures.quota.boardsAt', { stations: boards_at.map((index) => stopName(chart.stops, index)).join(' / ') }),
    channels.length > 0 && t('c.departures.quota.channels', { channels: channels.join(' / ') }),
  ].filter(Boolean)

const columns = computed((): Column<Protection>[] => [
  { id: 'keptFor', header: t('c.departures.quota.keptFor'), text: (row) => conditions(row).join(' · ') },
  { id: 'part', header: t('c.departures.quota.part'), text: (row) => rangeText(chart.stops, row) },
  { id: 'seats', header: t('c.departures.quota.now'), numeric: true },
  { id: 'releases', header: t('c.departures.quota.releases'), text: () => '–', secondary: true },
])
</script>

<template>
  <PageSection
    flush
    :heading="chart.quota ? $t('c.departures.quota.plan', { name: chart.quota.name }) : $t('c.departures.tabs.quota')"
    :description="chart.quota?.bid_prices ? $t('c.departures.quota.bidPrices') : undefined"
  >
    <template v-if="access.may(editor.meta.needs ?? '')" #actions><LinkButton :to="editor.path">{{ $t('c.departures.quota.edit') }}</LinkButton></template>
    <DataTable
      :label="$t('c.departures.tabs.quota')"
      :columns="columns"
      :rows="chart.quota?.protections ?? []"
      :empty-heading="$t(chart.quota ? 'c.departures.quota.noProtections' : 'c.departures.quota.none')"
      :empty-text="chart.quota ? undefined : $t('c.departures.quota.noneText')"
    >
      <template #seats="{ row }">
        <span v-for="each in row.seats" :key="each.class" class="block">
          <span class="me-2 text-muted">{{ className(chart, each.class) }}</span><span class="font-medium">{{ each.now }}</span> / {{ each.planned }}
        </span>
      </template>
      <template #releases="{ row }">
        <span v-for="step in row.releases" :key="step.minutes_before" class="block">
          {{ $t('c.departures.quota.release', { time: duration(step.minutes_before), share: format.percent(step.left_permille / 1000) }) }}
        </span>
      </template>
    </DataTable>
  </PageSection>
</template>
