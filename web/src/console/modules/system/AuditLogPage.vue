<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { systemApi, type AuditEntry } from './api'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const opened = shallowRef<AuditEntry>()
const checkpoint = ref<string>()

const list = useList({
  async load({ cursor }, signal) {
    const { entries, next_cursor } = await systemApi.auditLog(cursor, signal)
    return { rows: entries, next: next_cursor }
  },
})
const userOf = ({ who }: AuditEntry) => who || t('c.system.audit.commandLine')
const resultOf = ({ status }: AuditEntry) => status || t('c.system.audit.started')
const toneOf = ({ status }: AuditEntry) => (status === 0 ? 'neutral' : status < 400 ? 'good' : 'danger')
const columns = computed<Column<AuditEntry>[]>(() => [
  { id: 'number', header: t('c.system.audit.number'), secondary: true },
  { id: 'at', header: t('c.system.audit.time'), text: ({ at }) => format.dateTime(at), secondary: true },
  { id: 'who', header: t('c.system.audit.user'), text: userOf },
  { id: 'what', header: t('c.system.audit.operation') },
  { id: 'status', header: t('c.system.audit.result') },
])
const detailsOf = (entry: AuditEntry) => [
  { label: t('c.system.audit.time'), value: format.dateTime(entry.at) },
  { label: t('c.system.audit.user'), value: userOf(entry) },
  { label: t('c.system.audit.address'), value: entry.peer },
  { label: t('c.system.audit.operation'), value: entry.what },
  { label: t('c.system.audit.result'), value: resultOf(entry) },
  { label: t('c.system.audit.request'), value: entry.asked },
  { label: t(entry.status ? 'c.system.audit.outcome' : 'c.system.audit.before'), value: entry.outcome },
]

const { run: createCheckpoint, pending, problem } = useAsyncAction(async () => {
  checkpoint.value = (await systemApi.checkpoint()).checkpoint
})
</script>

<template>
  <ConsolePage :description="t('c.system.audit.description')">
    <template v-if="access.may('getLogbookCheckpoint')" #actions>
      <UiButton :pending="pending" @click="createCheckpoint()">{{ t('c.system.audit.checkpoint') }}</UiButton>
    </template>
    <UiProblem :problem="problem" />
    <UiNotice v-if="checkpoint">
      {{ t('c.system.audit.checkpointText') }}
      <code class="mt-2 block text-sm wrap-anywhere select-all">{{ checkpoint }}</code>
    </UiNotice>
    <DataTable :label="t('c.system.audit.title')" :columns="columns" :list="list" :row-key="(row) => row.number" :empty-heading="t('c.system.audit.empty')">
      <template #what="{ row }">
        <button type="button" class="min-h-6 text-start font-mono text-sm wrap-anywhere text-rail hover:underline" @click="opened = row">{{ row.what }}</button>
      </template>
      <template #status="{ row }"><StatusTag :tone="toneOf(row)">{{ resultOf(row) }}</StatusTag></template>
    </DataTable>
    <UiDialog v-if="opened" :heading="t('c.system.audit.entry', { number: opened.number })" wide @close="opened = undefined">
      <DetailList :items="detailsOf(opened)" />
    </UiDialog>
  </ConsolePage>
</template>
