<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useList } from '@/console/composables/useList'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useLive } from '../../shared/live'
import { useMembership } from '../../shared/membership'
import { useScope } from '../../shared/useScope'
import { allowedActions } from './actions'
import { exportTasks, listTasks } from './api'
import { noFilters, queryOf } from './filters'
import SelectionBar from './SelectionBar.vue'
import TaskFilterBar from './TaskFilterBar.vue'
import TaskTable from './TaskTable.vue'

const { t } = useI18n()
const route = useRoute()
const access = useAccessStore()
const store = useSettingsStore()
const membership = useMembership()
const { isStaff } = useScope('listAgencyTasks')
const selected = ref<string[]>([])
const maySelect = allowedActions(isStaff).length > 0

const list = useList({
  filters: noFilters,
  async load({ cursor, ...filters }, signal) {
    const { tasks, next } = await listTasks({ ...queryOf(filters, store.settings?.zone, isStaff), before: cursor }, isStaff, signal)
    return { rows: tasks, next }
  },
})

// Rows must not move while they are being selected.
useLive(['task'], () => selected.value.length === 0 && list.reload())
watch(() => selected.value.length === 0, (isNone) => isNone && list.reload())
watch(() => route.fullPath, () => (selected.value = []))

const exporting = useAsyncAction((format: 'xlsx' | 'csv', withResults: boolean) =>
  exportTasks({ ...queryOf(list.filters, store.settings?.zone, isStaff), results: withResults ? 'true' : '' }, format, isStaff),
)
const exports = computed(() => {
  if (isStaff && !access.may('exportAgencyTable')) return []
  return (!isStaff || access.may('getAgencyTaskResult') ? [true, false] : [false]).flatMap((withResults) =>
    (['xlsx', 'csv'] as const).map((format) => ({
      text: t(withResults ? 'a.tasks.export.withResults' : 'a.tasks.export.plain', { format: format === 'csv' ? 'CSV' : 'Excel' }),
      run: () => exporting.run(format, withResults),
    })),
  )
})
</script>

<template>
  <ConsolePage>
    <template #actions>
      <ActionMenu :label="t('c.ui.export')" :actions="exports" :pending="exporting.pending.value" />
      <LinkButton v-if="membership.data" to="/new-task" primary>{{ t('a.tasks.newTask') }}</LinkButton>
    </template>
    <UiNotice v-if="exporting.problem.value?.field === 'period'" tone="danger">{{ t('a.tasks.export.tooLarge') }}</UiNotice>
    <UiProblem v-else :problem="exporting.problem.value" />
    <TaskFilterBar :model-value="list.filters" :list="list" :is-staff="isStaff" />
    <SelectionBar v-if="maySelect" v-model="selected" :rows="list.rows ?? []" :is-staff="isStaff" />
    <TaskTable
      :selected="maySelect ? selected : undefined"
      :label="t('a.tasks.title')"
      :list="list"
      :is-staff="isStaff"
      :empty-heading="t('a.tasks.none')"
      :empty-text="t('a.tasks.noneText')"
      @update:selected="selected = $event ?? []"
    />
  </ConsolePage>
</template>
