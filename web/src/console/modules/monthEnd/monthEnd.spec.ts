import { h } from 'vue'
import { expect, it, vi } from 'vitest'
import { ApiError } from '@/api/problem'
import type { Amount } from '@/i18n/format'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { yuan } from '@/test-samples'
import { monthEndApi, type AccountTotal, type AccountType, type Chart, type Month, type MonthTotals } from './api'
import ChartPage from './ChartPage.vue'
import MonthPage from './MonthPage.vue'
import MonthsPage from './MonthsPage.vue'

const over: Month = { month: '2026-11', status: 'over' }
const closed: Month = { month: '2026-11', status: 'closed', closed_at: '2026-12-02T09:00:00+08:00', closed_by: 'ann' }
const euros = (amount: number): Amount => ({ amount: amount * 100, currency: 'EUR' })

const account = (role: string, type: AccountType, number: string, debit: number, credit: number, inCurrency: (amount: number) => Amount = yuan): AccountTotal =>
  ({ role, type, number, name_en: role, name_zh: role, debit: inCurrency(debit), credit: inCurrency(credit) })

const totals: MonthTotals = {
  month: over,
  entries: 4,
  accounts: [
    account('receivables', 'asset', '1200', 238, 38),
    account('deferred_fares', 'liability', '2100', 60, 200),
    account('deferred_passes', 'liability', '2110', 10, 0),
    account('tax', 'liability', '2200', 0, 38),
    account('fares', 'revenue', '4000', 0, 60),
    account('compensation', 'revenue', '4900', 5, 0),
  ],
  tax: [{ country: '', permille: 0, code: '', net: yuan(7), tax: yuan(0) }, { country: 'DE', permille: 190, code: 'U19', net: yuan(200), tax: yuan(38) }],
}

const chart: Chart = {
  accounts: [
    { role: 'cash', type: 'asset', name_en: 'Cash', name_zh: '库存现金', number: '1000', default_number: '1000' },
    { role: 'fares', type: 'revenue', name_en: 'Fares', name_zh: '票款收入', number: '8400', default_number: '4000' },
  ],
  tax_codes: [{ country: '', permille: 0, code: '' }, { country: 'DE', permille: 190, code: 'DE19', revenue_account: '8401' }],
}

async function monthShownTo(shown: Partial<MonthTotals>, ...permissions: string[]) {
  await signInWith('getAccountingMonth', ...permissions)
  vi.spyOn(monthEndApi, 'totals').mockResolvedValue({ ...totals, ...shown })
  return mountPage(h(MonthPage, { month: '2026-11' }))
}

async function chartShownTo(...permissions: string[]) {
  await signInWith('getChartOfAccounts', ...permissions)
  vi.spyOn(monthEndApi, 'chart').mockResolvedValue(chart)
  return mountPage(ChartPage)
}

it('lists the months with their state', async () => {
  await signInWith('listAccountingMonths', 'getAccountingMonth')
  vi.spyOn(monthEndApi, 'months').mockResolvedValue({ months: [{ month: '2026-12', status: 'running' }, closed] })
  const { view, rows } = await mountPage(MonthsPage)
  expect(rows()).toEqual(['December 2026 | In progress |  | ', 'November 2026 | Closed | 2 Dec 2026, 09:00 | ann'])
  expect(view.findAll('a').map((link) => link.attributes('href'))).toEqual(['/month-end/2026-12', '/month-end/2026-11'])
})

it('shows what was earned apart from what is still owed, each on its usual side', async () => {
  const { view, rows } = await monthShownTo({})
  expect(view.findAll('[data-figure] > :nth-child(2)').map((value) => value.text())).toEqual(['¥55', '¥130', '¥38', '¥200'])
  expect(view.findAll('section h2').map((heading) => heading.text())).toEqual(['Revenue', 'Liabilities', 'Assets', 'Tax by country and rate'])
  expect(rows()).toEqual([
    '4000 fares | ¥0 | ¥60 | ¥60',
    '4900 compensation | ¥5 | ¥0 | -¥5',
    '2100 deferred_fares | ¥60 | ¥200 | ¥140',
    '2110 deferred_passes | ¥10 | ¥0 | -¥10',
    '2200 tax | ¥0 | ¥38 | ¥38',
    '1200 receivables | ¥238 | ¥38 | ¥200',
    'Not taxed |  | – | ¥7 | ¥0',
    'Germany | U19 | 19% | ¥200 | ¥38',
  ])
})

it('does not add up different currencies', async () => {
  const { view } = await monthShownTo({ accounts: [...totals.accounts, account('fares', 'revenue', '4000', 0, 9, euros)] })
  expect(view.get('[data-figure=earned]').text()).toContain('¥55 / €9')
})

it('closes a month only after a confirmation, and then offers its final export', async () => {
  const close = vi.spyOn(monthEndApi, 'close').mockResolvedValue(closed)
  const download = vi.spyOn(monthEndApi, 'download').mockResolvedValue()
  const { view, button, press } = await monthShownTo({}, 'closeAccountingMonth', 'exportAccountingMonth')
  expect(button('Download draft')).toBeDefined()
  await press('Close month')
  expect(view.get('dialog').text()).toMatch(/Close November 2026\?.*account numbers and tax codes/s)
  expect(close).not.toHaveBeenCalled()
  vi.mocked(monthEndApi.totals).mockResolvedValue({ ...totals, month: closed })
  await press('Close month')
  expect(close).toHaveBeenCalledExactlyOnceWith('2026-11')
  expect(button('Close month')).toBeUndefined()
  await press('Download')
  expect(download).toHaveBeenCalledExactlyOnceWith(closed)
})

it('does not offer to close a running month, or any to an auditor', async () => {
  expect((await monthShownTo({ month: { ...over, status: 'running' } }, 'closeAccountingMonth')).button('Close month')).toBeUndefined()
  expect((await monthShownTo({}, 'exportAccountingMonth')).button('Close month')).toBeUndefined()
})

it('saves the chart, and shows the default of a field that was emptied', async () => {
  const save = vi.spyOn(monthEndApi, 'saveChart').mockResolvedValue(chart)
  const { view, submit } = await chartShownTo('putChartOfAccounts')
  await submit({ 'Cash': '', 'Tax code': 'U19', 'Revenue account (optional)': '' })
  expect(save).toHaveBeenCalledExactlyOnceWith({
    accounts: [{ role: 'cash', number: '' }, { role: 'fares', number: '8400' }],
    tax_codes: [{ country: 'DE', permille: 190, code: 'U19', tax_account: '', revenue_account: '' }],
  })
  expect(view.get<HTMLInputElement>('[placeholder="1000"]').element.value).toBe('1000')
})

it.each([['accounts[0].number', 'Cash'], ['tax_codes[0].tax_account', 'Tax account (optional)']])('shows a refusal of %s at its field', async (field, label) => {
  vi.spyOn(monthEndApi, 'saveChart').mockRejectedValue(new ApiError({ code: 'invalid_account_number', status: 422, field, text: { zh: '有误', en: 'Not a number' } }))
  const { view, submit } = await chartShownTo('putChartOfAccounts')
  await submit({ [label]: '=1' })
  expect(view.findAll('[aria-invalid=true]').map(({ element }) => element.parentElement?.textContent)).toEqual([`${label}Not a number`])
})

it('shows an auditor the chart without a way to change it', async () => {
  const { view, button } = await chartShownTo()
  expect(view.findAll('input[readonly]')).toHaveLength(5)
  expect(button('Save')).toBeUndefined()
})
