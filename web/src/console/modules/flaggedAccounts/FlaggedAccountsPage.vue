<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { flaggedApi, type FlaggedAccount } from './api'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()

const list = useList({
  async load(_, signal) {
    const { accounts, more } = await flaggedApi.list(signal)
    return { rows: accounts, more }
  },
})
const columns = computed<Column<FlaggedAccount>[]>(() => [
  { id: 'account', header: t('c.flaggedAccounts.account'), text: ({ username, account_id }) => username || account_id },
  { id: 'measure', header: t('c.flaggedAccounts.measure') },
  { id: 'reason', header: t('c.flaggedAccounts.reason'), text: ({ reason }) => t(`c.flaggedAccounts.reasons.${reason}`) },
  { id: 'points', header: t('c.flaggedAccounts.score'), numeric: true, secondary: true },
  { id: 'until', header: t('c.flaggedAccounts.until'), text: ({ until }) => format.dateTime(until), secondary: true },
  ...(access.may('excuseAccount') ? [{ id: 'actions', header: t('c.ui.actions') }] : []),
])

const { run: clear, pending, problem } = useAsyncAction(async ({ account_id }: FlaggedAccount) => {
  await flaggedApi.clear(account_id)
  toast(t('c.flaggedAccounts.cleared'))
  await list.reload()
})
</script>

<template>
  <ConsolePage :description="t('c.flaggedAccounts.description')">
    <UiProblem :problem="problem" />
    <DataTable :label="t('c.flaggedAccounts.title')" :columns="columns" :list="list" :row-key="(row) => row.account_id" :empty-heading="t('c.flaggedAccounts.empty')">
      <template #measure="{ row }">
        <StatusTag :tone="row.grade === 'refused' ? 'danger' : 'warn'">{{ t(`c.flaggedAccounts.measures.${row.grade}`) }}</StatusTag>
      </template>
      <template #actions="{ row }"><UiButton :disabled="pending" @click="clear(row)">{{ t('c.flaggedAccounts.clear') }}</UiButton></template>
    </DataTable>
    <UiNotice v-if="list.page?.more">{{ t('c.flaggedAccounts.more') }}</UiNotice>
  </ConsolePage>
</template>
