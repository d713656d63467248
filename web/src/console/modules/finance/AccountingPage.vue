<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { saveFile } from '@/features/order/saveFile'
import { dayText, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import ListPager from '../../ui/ListPager.vue'
import PageSection from '../../ui/PageSection.vue'
import { financeApi, type ClosedDay } from './api'

const { t } = useI18n()
const access = useAccessStore()

const list = useList({
  async load({ cursor }, signal) {
    const { days, next_cursor } = await financeApi.closedDays(cursor, signal)
    return { rows: days, next: next_cursor }
  },
})

type Book = ClosedDay['books'][number]

// The ledger counts credits as positive. Here every account is positive on its usual side.
const sides = ['received', 'onAccount', 'sold', 'owed', 'spent', 'imported'] as const
const sideByAccount: Partial<Record<Book['account'], (typeof sides)[number]>> = {
  agency_funds: 'onAccount', revenue: 'sold', fees: 'sold', balances: 'owed', customer_funds: 'owed', payouts: 'owed', vouchers: 'owed', goodwill: 'spent', reversals: 'spent',
  opening_balances: 'imported',
}
const sideOf = ({ account }: Book) => sideByAccount[account] ?? 'received'
const bySide = (books: Book[]) => sides.flatMap((side) => books.filter((book) => sideOf(book) === side))
const amountText = (book: Book, value: Book['balance']) => money(['received', 'onAccount', 'spent', 'imported'].includes(sideOf(book)) ? { ...value, amount: 0 - value.amount } : value)

const columns = computed<Column<Book>[]>(() => [
  { id: 'account', header: t('c.finance.accounting.account'), text: ({ account }) => t(`c.finance.accounting.accounts.${account}`) },
  { id: 'side', header: t('c.finance.accounting.side') },
  { id: 'change', header: t('c.finance.accounting.change'), text: (book) => amountText(book, book.change), numeric: true },
  { id: 'balance', header: t('c.finance.accounting.balance'), text: (book) => amountText(book, book.balance), numeric: true },
])

const { run: exportCsv, pending: exporting, problem: exportProblem } = useAsyncAction(async () => {
  let page = await financeApi.closedDaysCsv()
  const parts = [page.text]
  while (page.next) {
    page = await financeApi.closedDaysCsv(page.next)
    parts.push(page.text.slice(page.text.indexOf('\n') + 1)) // without the header row
  }
  saveFile(new Blob(parts, { type: 'text/csv' }), 'accounting.csv')
})
</script>

<template>
  <ConsolePage :description="t('c.finance.accounting.description')">
    <template v-if="access.may('getClosedDaysCsv')" #actions>
      <UiButton :pending="exporting" @click="exportCsv()">{{ t('c.finance.accounting.export') }}</UiButton>
    </template>
    <p v-if="access.may('listAccountingMonths')"><RouterLink to="/month-end" class="link">{{ t('c.finance.accounting.monthEnd') }}</RouterLink></p>
    <UiProblem :problem="exportProblem" />
    <template v-if="list.rows?.length && !list.problem">
      <div class="grid items-start gap-4 xl:grid-cols-2">
        <PageSection v-for="{ day, books } in list.rows" :key="day" :heading="dayText(day, 'long')" flush>
          <DataTable :label="dayText(day, 'long')" :columns="columns" :rows="bySide(books)">
            <template #side="{ row }"><span class="whitespace-nowrap">{{ t(`c.finance.accounting.sides.${sideOf(row)}`) }}</span></template>
          </DataTable>
        </PageSection>
      </div>
      <ListPager :list="list" :label="t('c.finance.accounting.title')" />
    </template>
    <!-- Without days, for the loading, error and empty states. -->
    <DataTable
      v-else
      :label="t('c.finance.accounting.title')"
      :columns="[]"
      :list="list"
      :empty-heading="t('c.finance.accounting.empty')"
      :empty-text="t('c.finance.accounting.emptyText')"
    />
  </ConsolePage>
</template>
