<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import { searchCustomers, type CustomerMatch } from './api'
import { useCustomerColumns } from './columns'
import CustomerTags from './CustomerTags.vue'

const props = defineProps<{ text: string }>()

const { t } = useI18n()
const shared = useCustomerColumns()
const found = useResource((signal) => searchCustomers(props.text, signal))

const columns = computed((): Column<CustomerMatch>[] => [
  ...shared.columns.value.map((column) => (column.id === 'created_at' ? { ...column, secondary: true } : column)),
  { id: 'matched', header: t('c.customers.matched'), text: (row) => [t(`c.customers.matches.${row.matched}`), row.matched_name].filter(Boolean).join(' · ') },
])
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="found">
    <div class="space-y-4">
      <UiNotice v-if="!data.up_to_date" tone="warn">{{ $t('c.customers.indexing') }}</UiNotice>
      <UiNotice v-if="data.truncated">{{ $t('c.customers.truncated') }}</UiNotice>
      <DataTable
        :label="$t('c.customers.results')"
        :rows="data.customers"
        :columns="columns"
        :row-key="(row) => row.account_id"
        :row-link="shared.linkOf"
        :empty-heading="$t('c.customers.noResults')"
        :empty-text="$t('c.customers.noResultsText')"
      >
        <template #status="{ row }"><CustomerTags :customer="row" /></template>
      </DataTable>
    </div>
  </AsyncContent>
</template>
