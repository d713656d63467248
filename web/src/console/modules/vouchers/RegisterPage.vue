<script setup lang="ts">
// The register of vouchers and passes. The search text may be a code, so it stays out of the URL.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, money } from '@/i18n/format'
import { nameOf } from '@/i18n/serverTexts'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import FormField from '../../ui/FormField.vue'
import CustomerLink from '../orders/CustomerLink.vue'
import { voucherApi, type RegisterEntry } from './api'
import RegisterDialog from './RegisterDialog.vue'
import RegisterState from './RegisterState.vue'

const kinds = ['gift_card', 'credit', 'goodwill', 'pass', 'imported'] as const

const { t } = useI18n()
const format = useFormat()
const typed = ref('')
const opened = ref<string>()
let text = ''

const list = useList({
  filters: { kind: '' },
  load: ({ kind, cursor }, signal) => voucherApi.search({ text, kind: kinds.find((each) => each === kind), cursor: cursor || undefined }, signal),
})

function search(): void {
  text = typed.value.trim()
  if (list.isFirst) void list.reload()
  while (!list.isFirst) list.previous()
}

const kindOptions = computed(() => [{ value: '', text: t('c.vouchers.register.allKinds') }, ...kinds.map((value) => ({ value, text: t(`c.vouchers.register.kinds.${value}`) }))])
const columns = computed<Column<RegisterEntry>[]>(() => [
  { id: 'id', header: t('c.vouchers.register.id') },
  { id: 'kind', header: t('c.vouchers.register.kind') },
  { id: 'owner', header: t('c.vouchers.register.owner'), secondary: true },
  { id: 'issued', header: t('c.vouchers.register.issued'), secondary: true },
  { id: 'left', header: t('c.vouchers.register.left'), numeric: true },
])
</script>

<template>
  <ConsolePage :description="t('c.vouchers.register.description')">
    <form role="search" :aria-label="t('c.vouchers.register.title')" class="flex flex-wrap items-end gap-3" @submit.prevent="search">
      <FormField v-model="typed" :label="t('c.vouchers.register.text')" type="search" autocomplete="off" maxlength="100" class="max-w-sm min-w-56 flex-1" />
      <UiButton type="submit">{{ t('c.ui.search') }}</UiButton>
      <UiSelect v-model="list.filters.kind" :label="t('c.vouchers.register.kind')" :options="kindOptions" />
    </form>
    <DataTable :label="t('c.vouchers.register.title')" :columns="columns" :list="list" :row-key="(row) => row.register_id" :empty-heading="t('c.vouchers.register.empty')">
      <template #id="{ row }">
        <button type="button" class="link block min-h-6 font-mono font-medium" @click="opened = row.register_id">{{ row.register_id }}</button>
        <RegisterState :entry="row" />
      </template>
      <template #kind="{ row }">
        {{ row.product ? nameOf(row.product) : t(`c.vouchers.register.kinds.${row.kind}`) }}
        <span v-if="row.code_start" class="block font-mono text-sm text-muted">{{ row.code_start }}-…</span>
      </template>
      <template #owner="{ row }">
        <template v-if="row.order_id">
          <CustomerLink :customer="row.owner" />
          <span class="block font-mono text-sm text-muted">{{ row.booking_reference }}</span>
        </template>
      </template>
      <template #issued="{ row }">
        {{ format.dateTime(row.issued_at) }}
        <span v-if="row.issued_by" class="block text-sm text-muted">{{ row.issued_by }}</span>
      </template>
      <template #left="{ row }">
        <template v-if="row.balance">{{ money(row.balance) }}</template>
        <template v-else-if="row.rides_left !== undefined">{{ t('c.vouchers.register.rides', { count: row.rides_left }) }}</template>
        <span v-if="row.last_day" class="block text-sm text-muted">{{ t('c.vouchers.register.until', { day: dayText(row.last_day) }) }}</span>
      </template>
    </DataTable>
    <RegisterDialog v-if="opened" :id="opened" @changed="list.reload()" @close="opened = undefined" />
  </ConsolePage>
</template>
