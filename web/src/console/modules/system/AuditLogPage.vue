<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import { useResource } from '../../composables/useResource'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import { accessApi } from '../access/api'
import { systemApi, type AuditEntry } from './api'

const { t, locale } = useI18n()
const format = useFormat()
const access = useAccessStore()
const opened = shallowRef<AuditEntry>()
const checkpoint = ref<string>()

const list = useList({
  filters: { user: '', order: '', day: '', view: 'actions' },
  async load({ user, order, day, view, cursor }, signal) {
    // The server examines a limited number of entries for each request.
    for (;;) {
      const { entries, next_cursor } = await systemApi.auditLog({ user, order, day, view, cursor }, signal)
      if (entries.length > 0 || next_cursor === null) return { rows: entries, next: next_cursor }
      cursor = String(next_cursor)
    }
  },
})
const staff = useResource(async (signal) => (access.may('listGrants') ? new Set((await accessApi.grants(signal)).grants.map(({ username }) => username)) : undefined))
const views = computed(() => ['actions', 'all'].map((value) => ({ value, text: t(`c.system.audit.${value}`) })))

const sentenceOf = (entry: AuditEntry): string => (locale.value === 'zh' ? entry.text_zh : entry.text_en) ?? entry.what
const columns = computed<Column<AuditEntry>[]>(() => [
  { id: 'at', header: t('c.system.audit.time'), secondary: true },
  { id: 'action', header: t('c.system.audit.action') },
])
const detailsOf = (entry: AuditEntry) => [
  { label: t('c.system.audit.time'), value: format.dateTime(entry.at) },
  { id: 'booking', label: t('c.system.audit.booking'), value: entry.booking },
  { label: t('c.system.audit.address'), value: entry.peer },
  { label: t('c.system.audit.operation'), value: entry.what },
  { label: t('c.system.audit.result'), value: entry.status || undefined },
  { label: t('c.system.audit.request'), value: entry.asked },
  { label: t('c.system.audit.before'), value: entry.before },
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
    <FilterBar :list="list">
      <FormField v-model="list.filters.user" :label="t('c.system.audit.user')" list="audit-users" maxlength="64" autocomplete="off" autocapitalize="off" />
      <FormField v-model="list.filters.order" :label="t('c.system.audit.order')" maxlength="64" autocomplete="off" />
      <FormField v-model="list.filters.day" :label="t('c.system.audit.day')" type="date" />
      <UiSelect v-model="list.filters.view" :label="t('c.system.audit.show')" :options="views" />
    </FilterBar>
    <datalist id="audit-users"><option v-for="name in staff.data" :key="name" :value="name" /></datalist>
    <DataTable :label="t('c.system.audit.title')" :columns="columns" :list="list" :row-key="(row) => row.number" :empty-heading="t('c.system.audit.empty')">
      <template #at="{ row }"><span class="whitespace-nowrap">{{ format.dateTime(row.at) }}</span></template>
      <template #action="{ row }">
        <span class="block text-sm text-muted sm:hidden">{{ format.dateTime(row.at) }}</span>
        <button type="button" class="min-h-6 text-start wrap-anywhere hover:underline" :class="{ 'text-danger': row.status >= 400 }" @click="opened = row">{{ sentenceOf(row) }}</button>
      </template>
    </DataTable>
    <UiDialog v-if="opened" :heading="t('c.system.audit.entry', { number: opened.number })" wide @close="opened = undefined">
      <p class="mb-4 font-medium wrap-anywhere">{{ sentenceOf(opened) }}</p>
      <DetailList :items="detailsOf(opened)">
        <template v-if="opened.booking && access.may('getAnyBooking')" #booking>
          <RouterLink :to="`/orders/${opened.booking}`" class="text-rail underline">{{ opened.booking }}</RouterLink>
        </template>
      </DetailList>
    </UiDialog>
  </ConsolePage>
</template>
