import { get, post, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import { locale } from '@/i18n'
import { download } from '../../ui/download'

export type Month = Schemas['AccountingMonth']
export type MonthTotals = Schemas['AccountingMonthTotals']
export type AccountTotal = MonthTotals['accounts'][number]
export type TaxTotal = MonthTotals['tax'][number]
export type AccountType = AccountTotal['type']
export type Chart = Schemas['ChartOfAccounts']
export type TaxCode = Schemas['TaxCode']

export interface ChartInput {
  accounts: { role: string; number: string }[]
  tax_codes: TaxCode[]
}

export const monthEndApi = {
  months: (signal?: AbortSignal) => get('/admin/accounting/months', { signal }),
  totals: (month: string, signal?: AbortSignal) => get('/admin/accounting/months/{month}', { path: { month }, signal }),
  close: (month: string) => post('/admin/accounting/months/{month}/closing', { path: { month }, body: {} }),
  download: ({ month, status }: Month) =>
    download('/admin/accounting/months/{month}/export.zip', `books-${month}${status === 'closed' ? '' : '-draft'}.zip`, {
      path: { month },
      query: { lang: locale.value === 'zh' ? 'zh' : 'en' },
    }),
  chart: (signal?: AbortSignal) => get('/admin/accounting/chart', { signal }),
  saveChart: (body: ChartInput) => put('/admin/accounting/chart', { body }),
}
