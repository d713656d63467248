import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { agencyFunds } from '@/features/order/refundShare'
import RefundShares from '@/features/order/RefundShares.vue'
import { useAccessStore } from '@/stores/access'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBooking, sampleOrder, yuan } from '@/test-samples'
import AfterSaleResult from '../counter/AfterSaleResult.vue'
import BookingHistory from '../counter/BookingHistory.vue'
import { methodName } from '../orders/methodName'
import { resellerApi } from './api'
import ResellerFunds from './ResellerFunds.vue'
import ResellerHandOvers from './ResellerHandOvers.vue'

const shares = [{ method: 'counter', tender: { code: agencyFunds, name: '', name_en: '' }, amount: yuan(31) }]
const textOf = async (render: () => unknown) => (await mountPage({ render })).view.text()

it.each([true, false])('tells only the reseller to hand a refund to the passenger: %s', async (isReseller) => {
  await signInWith()
  vi.spyOn(useAccessStore(), 'isReseller', 'get').mockReturnValue(isReseller)
  const result = { order: sampleOrder(), cash_paid_out: yuan(isReseller ? 31 : 0), cash_due: yuan(0), tenders_paid_out: [], tenders_due: [] }
  const reseller = { name: 'Harbour Kiosk', order_ids: [], owed: yuan(5), hand_overs: [] }
  const text = await textOf(() => [h(AfterSaleResult, { text: '', result, isResumed: false, shares }), h(ResellerHandOvers, { reseller })])
  const found = [/hand-over is recorded/, /Harbour Kiosk has yet to hand ¥5/, /Returned automatically/].map((each) => each.test(text))
  expect(found).toEqual([isReseller, !isReseller, !isReseller])
})

it('tells the passenger where to get a refund', async () => {
  await signInWith()
  expect(await textOf(() => h(RefundShares, { shares, reseller: 'Harbour Kiosk' }))).toMatch(/At Harbour Kiosk¥31.*from Harbour Kiosk/)
})

it('names the reseller for its own payments only', async () => {
  await signInWith()
  const history = ([['sold', 'voucher'], ['sold', 'counter'], ['changed', 'counter']] as const).map(([order_id, method]) => ({ what: 'paid' as const, at: '2026-12-17T18:00:00+08:00', method, order_id, total: yuan(31) }))
  const booking = sampleBooking({ money: { ...sampleBooking().money, history, reseller: { name: 'Harbour Kiosk', order_ids: ['sold'] } } })
  expect(await textOf(() => h(BookingHistory, { booking }))).toMatch(/Voucher.*Harbour Kiosk.*Ticket office/)
  expect(['balance', 'counter'].map((method) => methodName(method, 'Harbour Kiosk', (key) => key))).toEqual(['Harbour Kiosk', 'statement.methods.counter'])
})

it('says that sales are suspended in place of what is available', async () => {
  await signInWith()
  vi.spyOn(resellerApi, 'own').mockResolvedValue({ user: 'kiosk', company: '', commission_rate: 0, active: false, balance: yuan(100), credit_limit: yuan(0), available: yuan(100), refunds_owed: yuan(0), owed_refunds: [] })
  const text = await textOf(() => h(ResellerFunds))
  expect(text).toContain('Sales are suspended')
  expect(text).not.toContain('available')
})
