import { expect, it, vi } from 'vitest'
import { saveFile } from '@/features/order/saveFile'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBooking, yuan } from '@/test-samples'
import { counterApi } from '../counter/api'
import AccountingPage from './AccountingPage.vue'
import { financeApi, type Payout, type Reversal, type ServiceFailure } from './api'
import DisputesPage from './DisputesPage.vue'
import FailedPaymentsPage from './FailedPaymentsPage.vue'
import PayoutsPage from './PayoutsPage.vue'
import ProviderErrorsPage from './ProviderErrorsPage.vue'

vi.mock('@/features/order/saveFile', () => ({ saveFile: vi.fn() }))

const at = '2026-12-17T14:00:00+08:00'
const nothing = { payouts: [], next_cursor: null, reversals: [], next_reversals_cursor: null }
const payout: Payout = {
  payout_id: 'p1-1', order_id: 'abc', method: 'alipay', total: yuan(553), since: at, provider_state: 'refused',
  trouble: { since: at, next_try_at: '2026-12-17T15:00:00+08:00', tries: 3, said: 'balance not enough' },
}
const failure: ServiceFailure = { service: 'wechat_pay', operation: 'payment', reason: 'not_permitted', message: '403 NO_AUTH <b>', count: 3, first_at: at, last_at: at }

async function payoutsShownTo(...permissions: string[]) {
  await signInWith('listPayouts', ...permissions)
  vi.spyOn(financeApi, 'payouts').mockResolvedValue({ ...nothing, payouts: [payout] })
  return mountPage(PayoutsPage)
}

it('shows why a refund failed, and retries it', async () => {
  const retry = vi.spyOn(financeApi, 'retryPayout').mockResolvedValue(undefined)
  const { rows, button, press } = await payoutsShownTo('retryPayout')
  expect(rows()[0]).toMatch(/¥553.*Failed, retrying.*3 attempts.*15:00.*balance not enough/)
  expect(button('Record as paid')).toBeUndefined()
  await press('Retry now')
  expect(retry).toHaveBeenCalledWith('p1-1')
})

it('records a manual refund only with a reference', async () => {
  const settle = vi.spyOn(financeApi, 'settlePayout').mockResolvedValue(undefined)
  const { view, press, submit } = await payoutsShownTo('settlePayout')
  await press('Record as paid')
  await submit()
  expect(view.text()).toContain('This field is required')
  await submit({ 'Receipt or transfer number': ' receipt 7 ' })
  expect(settle).toHaveBeenCalledExactlyOnceWith('p1-1', 'receipt 7', false)
  expect(view.find('form').exists()).toBe(false)
})

it('names the order of a refund in the list, and its booking before it is recorded', async () => {
  const booking = vi.spyOn(counterApi, 'booking').mockResolvedValue(sampleBooking())
  const { view, rows, press } = await payoutsShownTo('settlePayout', 'getAnyBooking')
  expect(rows()[0]).toContain('abc')
  expect(booking).not.toHaveBeenCalled()
  await press('Record as paid')
  expect(view.get('dialog').text()).toContain('Booking K7QM2XPD')
})

it('says why a refund waits at its provider, and does not offer to pay it by hand', async () => {
  await signInWith('listPayouts', 'settlePayout')
  const trouble = { since: at, next_try_at: at, tries: 1, said: 'insufficient_funds' }
  vi.spyOn(financeApi, 'payouts').mockResolvedValue({ ...nothing, payouts: [{ ...payout, provider_state: 'under_way', trouble }] })
  const { rows, button } = await mountPage(PayoutsPage)
  expect(rows()[0]).toMatch(/With the provider.*Add funds to the merchant account/)
  expect(button('Record as paid')).toBeUndefined()
})

it('shows a refund that a dispute holds as waiting, not as failed', async () => {
  await signInWith('listPayouts', 'settlePayout')
  vi.spyOn(financeApi, 'payouts').mockResolvedValue({ ...nothing, payouts: [{ ...payout, provider_state: 'held', trouble: null }] })
  const { rows, button } = await mountPage(PayoutsPage)
  expect(rows()[0]).toMatch(/On hold.*dispute/)
  expect(button('Record as paid')).toBeUndefined()
})

it('points to provider errors only if there are any', async () => {
  const errors = vi.spyOn(financeApi, 'providerErrors').mockResolvedValue({ failures: [] })
  expect((await payoutsShownTo('listServiceFailures')).view.text()).not.toContain('Show errors')
  errors.mockResolvedValue({ failures: [failure] })
  expect((await payoutsShownTo('listServiceFailures')).view.text()).toContain('Show errors')
})

it("shows a provider's message as text, with advice", async () => {
  await signInWith('listServiceFailures')
  vi.spyOn(financeApi, 'providerErrors').mockResolvedValue({ failures: [failure] })
  expect((await mountPage(ProviderErrorsPage)).rows()[0]).toMatch(/WeChat Pay.*403 NO_AUTH <b>.*Enable this product.*\| 3 \|/)
})

it('pages through disputes and reversals', async () => {
  await signInWith('listPayouts')
  const dispute: Reversal = {
    reference: 'dp_1', kind: 'dispute', status: 'open', reason: 'fraudulent', payment_id: 'p1', order_id: 'abc', method: 'stripe', total: yuan(553), updated_at: at,
  }
  const reversals = vi.spyOn(financeApi, 'reversals').mockResolvedValue({ ...nothing, reversals: [dispute], next_reversals_cursor: '7' })
  const { rows, press } = await mountPage(DisputesPage)
  expect(rows()[0]).toMatch(/Dispute.*Respond in its dashboard.*dp_1 fraudulent/)
  reversals.mockResolvedValue({ ...nothing, reversals: [{ ...dispute, kind: 'external_refund', status: 'completed' }] })
  await press('Next')
  expect(reversals.mock.lastCall?.[0]).toBe('7')
  expect(rows()).toEqual([expect.stringContaining('Refund made at the provider')])
})

it('lists failed payments, and apart from them those without a result', async () => {
  await signInWith('listFailedPayments', 'getAnyBooking')
  vi.spyOn(financeApi, 'failedPayments').mockResolvedValue({
    up_to_date: true, next_cursor: null,
    payments: [{ payment_id: 'p1', order_id: 'abc', method: 'alipay', total: yuan(553), ended_at: at }],
    retrying: [{ payment_id: 'p2', method: 'wechat_pay', total: yuan(20), attempts: 2, since: at, next_attempt_at: at, message: 'timeout' }],
  })
  const { view, rows } = await mountPage(FailedPaymentsPage)
  expect(rows()).toEqual([expect.stringMatching(/WeChat Pay.*¥20.*timeout/), expect.stringMatching(/14:00.*Alipay.*¥553/)])
  expect(view.find('a[href="/orders/abc"]').exists()).toBe(true)
})

it('shows closed days, and exports all pages with one header', async () => {
  await signInWith('getClosedDays', 'getClosedDaysCsv')
  vi.spyOn(financeApi, 'closedDays').mockResolvedValue({
    next_cursor: null, days: [{ day: '2026-12-16', books: [{ account: 'revenue', change: yuan(553), balance: yuan(1106) }, { account: 'counter', change: yuan(0), balance: yuan(-1000) }, { account: 'agency_funds', change: yuan(-6), balance: yuan(-106) }] }],
  })
  vi.spyOn(financeApi, 'closedDaysCsv').mockResolvedValueOnce({ text: 'day\n2\n', next: '2' }).mockResolvedValueOnce({ text: 'day\n1\n', next: undefined })
  const { rows, press } = await mountPage(AccountingPage)
  expect(rows()).toEqual(['Cash | Received | ¥0 | ¥1,000', 'Charged to agencies, resellers and billing accounts, before commission | On account | ¥6 | ¥106', 'Tickets and passes, with tax | Sold | ¥553 | ¥1,106'])
  await press('Export CSV')
  expect(vi.mocked(saveFile).mock.lastCall?.[0].size).toBe('day\n2\n1\n'.length)
})

it('does not show opening balances as received, and links to earned revenue', async () => {
  await signInWith('getClosedDays', 'listAccountingMonths')
  vi.spyOn(financeApi, 'closedDays').mockResolvedValue({ next_cursor: null, days: [{ day: '2026-12-16', books: [{ account: 'opening_balances', change: yuan(-80), balance: yuan(-80) }] }] })
  const { view, rows } = await mountPage(AccountingPage)
  expect(rows()).toEqual(['Opening balances | Imported | ¥80 | ¥80'])
  expect(view.get('a[href="/month-end"]').text()).toBe('See earned revenue and tax by month')
})
