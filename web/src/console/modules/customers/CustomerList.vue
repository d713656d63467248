<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Query } from '@/api/contract'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useList } from '../../composables/useList'
import ActionMenu from '../../ui/ActionMenu.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import FilterBar from '../../ui/FilterBar.vue'
import FormField from '../../ui/FormField.vue'
import { exportCustomers, listCustomers } from './api'
import { useCustomerColumns } from './columns'
import CustomerTags from './CustomerTags.vue'
import SearchResults from './SearchResults.vue'

const { t } = useI18n()
const access = useAccessStore()
const { columns, linkOf } = useCustomerColumns()

const list = useList({
  filters: { kind: '', status: '', from: '', until: '' } satisfies Query<'/admin/customers'>,
  sort: '-created_at',
  load: (query, signal) => listCustomers(query, signal).then(({ customers, next_cursor }) => ({ rows: customers, next: next_cursor })),
})

// Personal data stays out of the URL. Each search is audited, so it runs on Enter, not on each key.
const typed = ref('')
const searched = ref('')
const showAll = () => (typed.value = searched.value = '')

const optionsOf = (group: string, values: string[]) => [{ value: '', text: t('c.ui.all') }, ...values.map((value) => ({ value, text: t(`c.customers.${group}.${value}`) }))]
const exporting = useAsyncAction((format: 'csv' | 'xlsx') => exportCustomers({ ...list.filters, sort: list.sort }, format))
const exports = computed(() => (['xlsx', 'csv'] as const).map((format) => ({ text: format.toUpperCase(), run: () => exporting.run(format) })))
</script>

<template>
  <ConsolePage>
    <template #actions>
      <ActionMenu v-if="access.may('exportCustomers') && !searched" :label="$t('c.ui.export')" :actions="exports" :pending="exporting.pending.value" />
    </template>
    <UiProblem :problem="exporting.problem.value" />
    <form v-if="access.may('searchCustomers')" role="search" :aria-label="$t('c.customers.title')" @submit.prevent="searched = typed.trim()">
      <div class="flex flex-wrap items-end gap-3">
        <FormField v-model="typed" :label="$t('c.customers.searchLabel')" type="search" autocomplete="off" maxlength="128" class="max-w-xl min-w-0 flex-1 basis-48" />
        <UiButton type="submit" variant="primary">{{ $t('c.ui.search') }}</UiButton>
        <UiButton v-if="searched" variant="quiet" @click="showAll">{{ $t('c.customers.clearSearch') }}</UiButton>
      </div>
      <p class="mt-1 text-sm text-muted">{{ $t('c.customers.searchHint') }}</p>
    </form>
    <SearchResults v-if="searched" :key="searched" :text="searched" />
    <template v-else>
      <FilterBar :list="list">
        <UiSelect v-model="list.filters.kind" :label="$t('c.customers.kind')" :options="optionsOf('kinds', ['registered', 'guest'])" />
        <UiSelect v-model="list.filters.status" :label="$t('c.customers.status')" :options="optionsOf('statuses', ['active', 'disabled'])" />
        <FormField v-model="list.filters.from" :label="$t('c.customers.createdFrom')" type="date" />
        <FormField v-model="list.filters.until" :label="$t('c.customers.createdUntil')" type="date" />
      </FilterBar>
      <DataTable
        :label="$t('c.customers.title')"
        :list="list"
        :columns="columns"
        :row-key="(row) => row.account_id"
        :row-link="linkOf"
        :empty-heading="$t('c.customers.empty')"
        :empty-text="$t('c.customers.emptyText')"
      >
        <template #status="{ row }"><CustomerTags :customer="row" /></template>
      </DataTable>
    </template>
  </ConsolePage>
</template>
