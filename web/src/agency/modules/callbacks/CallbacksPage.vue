<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import { useUrlState } from '@/console/composables/useUrlState'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useLive } from '../../shared/live'
import { hasRail } from '../../shared/rail'
import UserFilter from '../../shared/UserFilter.vue'
import { useScope } from '../../shared/useScope'
import { callbackStates, listCallbacks, type Callback } from './api'
import CallbackDialog from './CallbackDialog.vue'
import CallbackState from './CallbackState.vue'
import FailingEndpoints from './FailingEndpoints.vue'
import ResendDialog from './ResendDialog.vue'

const { t } = useI18n()
const route = useRoute()
const format = useFormat()
const scope = useScope('listMemberCallbacks')
const mayResend = !scope.isStaff || useAccessStore().may('replayMemberCallbacks')
const open = useUrlState({ task: '' })
const isResending = ref(false)

// Attempts send no event, so the list also polls.
const list = useList({ filters: { state: '', user: '', about: '' }, refreshMs: 5_000, load: (query, signal) => listCallbacks(scope, query, signal) })
useLive(['task'], list.reload, 1_000)

const states = computed(() => [{ value: '', text: t('c.ui.all') }, ...callbackStates.map((value) => ({ value, text: t(`a.callbacks.states.${value}`) }))])
const topics = computed(() => [{ value: '', text: t('a.ui.task') }, { value: 'disruptions', text: t('a.disruptions.title') }])
const isOfDisruptions = computed(() => list.filters.about === 'disruptions')
const lastResponse = ({ last_status: status }: Callback): string => (status === null ? '' : status ? `HTTP ${status}` : t('a.callbacks.noResponse'))
const columns = computed((): Column<Callback>[] => [
  isOfDisruptions.value ? { id: 'reference', header: t('a.disruptions.reference') } : { id: 'task_id', header: t('a.ui.task') },
  ...(scope.isStaff ? [{ id: 'user', header: t('a.ui.user'), secondary: true }] : []),
  { id: 'state', header: t('a.ui.status') },
  { id: 'url', header: t('a.callbacks.address'), secondary: true },
  { id: 'attempts', header: t('a.callbacks.attempts'), numeric: true, secondary: true },
  { id: 'last', header: t('a.callbacks.lastResponse'), text: lastResponse },
  { id: 'next', header: t('a.callbacks.nextAttempt'), text: (row) => row.next_at && format.dateTime(row.next_at), secondary: true },
  { id: 'created', header: t('a.callbacks.created'), text: (row) => format.dateTime(row.created_at), secondary: true },
])
</script>

<template>
  <ConsolePage :description="t('a.callbacks.description')">
    <template #actions>
      <UiButton v-if="mayResend" @click="isResending = true">{{ t('a.callbacks.period.open') }}</UiButton>
    </template>
    <FailingEndpoints :user="list.filters.user" />
    <FilterBar :list="list">
      <UiSelect v-if="hasRail()" v-model="list.filters.about" :label="t('a.callbacks.about')" :options="topics" />
      <UiSelect v-model="list.filters.state" :label="t('a.ui.status')" :options="states" />
      <UserFilter v-if="scope.isStaff" v-model="list.filters.user" />
    </FilterBar>
    <DataTable
      :label="t('a.callbacks.title')"
      :list="list"
      :columns="columns"
      :row-key="(row) => row.task_id"
      :row-link="(row) => ({ query: { ...route.query, task: row.task_id } })"
      :empty-heading="t('a.callbacks.empty')"
      :empty-text="t(isOfDisruptions ? 'a.callbacks.subscribeFirst' : 'a.callbacks.emptyText')"
    >
      <template #state="{ row }"><CallbackState :state="row.state" /></template>
      <template #url="{ row }"><span class="block max-w-72 truncate">{{ row.url }}</span></template>
      <template #empty>
        <LinkButton v-if="isOfDisruptions" to="/disruptions">{{ t('a.disruptions.title') }}</LinkButton>
        <LinkButton v-else to="/api-keys">{{ t('a.keys.title') }}</LinkButton>
      </template>
    </DataTable>
    <CallbackDialog v-if="open.task" :key="open.task" :task="open.task" :is-of-disruption="isOfDisruptions" @resent="list.reload" @close="open.task = ''" />
    <ResendDialog v-if="isResending" :user="scope.isStaff ? list.filters.user : undefined" @resent="list.reload" @close="isResending = false" />
  </ConsolePage>
</template>
