<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import StatusTag from '../../ui/StatusTag.vue'
import AccountDialog from './AccountDialog.vue'
import { accountPath, billingApi, type BillingAccount } from './api'
import IssueNotice from './IssueNotice.vue'

const { t } = useI18n()
const router = useRouter()
const access = useAccessStore()
const accounts = useResource(billingApi.list)
const isAdding = ref(false)
const toInvoice = computed(() => accounts.data?.filter(({ invoice_due }) => invoice_due).length ?? 0)

const amountColumn = (id: 'open' | 'overdue' | 'available', secondary: boolean): Column<BillingAccount> => ({
  id,
  header: t(`c.billingAccounts.${id}`),
  text: (row) => money(row[id]),
  sortBy: (row) => row[id].amount,
  sortable: true,
  numeric: true,
  secondary,
})
const columns = computed((): Column<BillingAccount>[] => [
  { id: 'name', header: t('c.billingAccounts.name'), sortable: true },
  { id: 'number', header: t('c.billingAccounts.number'), secondary: true },
  amountColumn('open', false),
  amountColumn('overdue', false),
  amountColumn('available', true),
])
</script>

<template>
  <ConsolePage :description="t('c.billingAccounts.description')">
    <template #actions>
      <UiButton v-if="access.may('createBillingAccount')" variant="primary" @click="isAdding = true">{{ t('c.billingAccounts.add') }}</UiButton>
    </template>
    <IssueNotice v-if="toInvoice" :text="t('c.billingAccounts.issue.dueForAll', toInvoice)" @issued="accounts.reload" />
    <AsyncContent v-slot="{ data }" :of="accounts">
      <DataTable :label="t('c.billingAccounts.title')" :columns="columns" :rows="data" :row-key="(row) => row.number" :row-link="(row) => accountPath(row.number)" :empty-heading="t('c.billingAccounts.none')">
        <template #name="{ row }">
          {{ row.name }} <StatusTag v-if="!row.active" tone="warn">{{ t('c.billingAccounts.suspended') }}</StatusTag>
        </template>
        <template #overdue="{ row }">
          <span :class="{ 'font-semibold text-danger': row.overdue.amount }">{{ money(row.overdue) }}</span>
        </template>
      </DataTable>
    </AsyncContent>
    <AccountDialog v-if="isAdding" @saved="router.push(accountPath($event.number))" @close="isAdding = false" />
  </ConsolePage>
</template>
