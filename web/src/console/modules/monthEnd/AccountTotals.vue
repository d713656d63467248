<script setup lang="ts">
// A month's debits and credits by account, in one table for each type of account.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import { accountName, byType, changeOf } from './accounts'
import type { AccountTotal } from './api'

defineProps<{ accounts: AccountTotal[] }>()

const { t } = useI18n()

const columns = computed<Column<AccountTotal>[]>(() => [
  { id: 'account', header: t('c.monthEnd.account') },
  { id: 'debit', header: t('c.monthEnd.debit'), text: ({ debit }) => money(debit), numeric: true, secondary: true },
  { id: 'credit', header: t('c.monthEnd.credit'), text: ({ credit }) => money(credit), numeric: true, secondary: true },
  { id: 'change', header: t('c.monthEnd.change'), text: (row) => money(changeOf(row)), numeric: true },
])
</script>

<template>
  <PageSection v-for="group in byType(accounts)" :key="group.type" :heading="t(`c.monthEnd.types.${group.type}`)" :description="t(`c.monthEnd.typeNotes.${group.type}`)" flush>
    <!-- Fixed widths keep the amounts of all the tables in line. -->
    <DataTable :label="t(`c.monthEnd.types.${group.type}`)" :columns="columns" :rows="group.accounts" class="sm:[&_th:not(:first-child)]:w-1/5">
      <template #account="{ row }"><span class="me-2 font-mono text-sm wrap-anywhere text-muted">{{ row.number }}</span> {{ accountName(row) }}</template>
    </DataTable>
  </PageSection>
</template>
