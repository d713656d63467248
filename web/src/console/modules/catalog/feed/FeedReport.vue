<script setup lang="ts">
// The report of an import: what was read, and its findings by reason with their remedies.
import { computed, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import Papa from 'papaparse'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { saveFile } from '@/features/order/saveFile'
import { locale } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../../composables/useFormat'
import PageSection from '../../../ui/PageSection.vue'
import StatTile from '../../../ui/StatTile.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import { draftsApi } from '../api'
import type { ImportReport } from '../types'
import { findingGroups, type FindingGroup } from './findings'

const props = defineProps<{ draftId: string; format: string; report: ImportReport }>()

const { t } = useI18n()
const { number } = useFormat()
// A draft comes with a sample of its findings; the rest is fetched when it is wanted.
const full = shallowRef<ImportReport>()
const shownMax = computed(() => (full.value ? 100 : 10))
const groups = computed(() => findingGroups(full.value ?? props.report))
watch(() => JSON.stringify(props.report), () => (full.value = undefined))

function kindText(kind: FindingGroup['kind']): string {
  const { rejected, repaired } = props.report
  return t(kind !== 'findings' || (rejected && repaired) ? `c.catalog.feed.kinds.${kind}` : rejected ? 'c.catalog.feed.rejected' : 'c.catalog.feed.repaired')
}

const meaningOf = (finding?: { meaning?: string; meaning_zh?: string }) => (locale.value === 'zh' ? finding?.meaning_zh : finding?.meaning) ?? ''
const remedyOf = (finding?: { remedy?: string; remedy_zh?: string }) => (locale.value === 'zh' ? finding?.remedy_zh : finding?.remedy) ?? ''

const { run: loadFull, pending, problem } = useAsyncAction(async () => (full.value ??= await draftsApi.feedReport(props.draftId)))

async function save() {
  if (!(await loadFull())) return
  const data = groups.value.flatMap(({ kind, listed }) => listed.map((each) => [kindText(kind), each.file, each.line || '', each.reason, each.detail, `${meaningOf(each)} ${remedyOf(each)}`.trim()]))
  const fields = ['kind', 'file', 'line', 'reason', 'detail', 'remedy'].map((name) => t(`c.catalog.feed.columns.${name}`))
  // Excel needs the byte order mark to read UTF-8.
  saveFile(new Blob(['\ufeff', Papa.unparse({ fields, data }, { escapeFormulae: /^[=+\-@\t\r]/ })], { type: 'text/csv' }), 'import-report.csv')
}
</script>

<template>
  <PageSection :heading="$t('c.catalog.feed.report')" :description="$t(`c.catalog.feed.formats.${format}`)">
    <template #actions>
      <UiButton v-if="groups.length" :pending="pending" @click="save()">{{ $t('c.catalog.feed.download') }}</UiButton>
    </template>
    <div class="space-y-3">
      <UiProblem :problem="problem" />
      <div class="grid grid-cols-2 gap-3 lg:grid-cols-5">
        <StatTile :label="$t('c.catalog.collections.services')" :value="number(report.runs)" />
        <StatTile :label="$t('c.catalog.collections.stations')" :value="number(report.stops)" />
        <StatTile :label="$t('c.catalog.stops.title')" :value="number(report.stop_times)" />
        <StatTile :label="$t('c.catalog.feed.rejected')" :value="number(report.rejected)" :tone="report.rejected ? 'danger' : undefined" />
        <StatTile :label="$t('c.catalog.feed.repaired')" :value="number(report.repaired)" :tone="report.repaired ? 'warn' : undefined" />
      </div>
      <UiNotice v-if="report.formations_assumed" tone="warn">{{ $t('c.catalog.feed.formationsAssumed') }}</UiNotice>
      <UiNotice v-if="report.fares_assumed" tone="warn">{{ $t('c.catalog.feed.faresAssumed') }}</UiNotice>
      <UiNotice v-if="!groups.length" tone="good">{{ $t('c.catalog.feed.clean') }}</UiNotice>
      <details v-for="(group, index) in groups" :key="group.kind + group.reason" :open="index < 5 && group.kind === 'findings'" class="rounded-lg border border-line">
        <summary class="px-3 py-2">
          <StatusTag :tone="group.kind === 'findings' ? 'warn' : 'neutral'">{{ kindText(group.kind) }} · {{ number(group.count) }}</StatusTag>
          <span class="ms-2 font-medium">{{ meaningOf(group.listed[0]) }}</span>
          {{ remedyOf(group.listed[0]) }}
          <code class="ms-2 text-sm text-muted wrap-anywhere">{{ group.reason }}</code>
        </summary>
        <ul class="divide-y divide-line border-t border-line text-sm">
          <li v-for="(finding, at) in group.listed.slice(0, shownMax)" :key="at" class="grid gap-x-4 px-3 py-1.5 wrap-anywhere sm:grid-cols-[16rem_minmax(0,1fr)]">
            <span class="font-medium">{{ finding.line ? $t('c.catalog.feed.place', { file: finding.file, line: finding.line }) : finding.file }}</span>
            <span>{{ finding.detail }}</span>
          </li>
          <li v-if="group.count > Math.min(group.listed.length, shownMax)" class="px-3 py-1.5 text-muted">
            {{ $t('c.catalog.feed.more', { count: number(group.count - Math.min(group.listed.length, shownMax)) }) }}
            <button v-if="!full" type="button" class="link ms-2 min-h-6" :disabled="pending" @click="loadFull()">{{ $t('c.catalog.showMore') }}</button>
          </li>
        </ul>
      </details>
    </div>
  </PageSection>
</template>
