import { expect, it, vi } from 'vitest'
import { h, nextTick } from 'vue'
import BookingPayments from '@/features/order/BookingPayments.vue'
import { agencyFunds } from '@/features/order/refundShare'
import RefundShares from '@/features/order/RefundShares.vue'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBooking, sampleOrder, yuan } from '@/test-samples'
import AfterSaleResult from '../counter/AfterSaleResult.vue'
import BookingHistory from '../counter/BookingHistory.vue'
import type { TimelineEntry } from '../orders/api'
import { methodName } from '../orders/methodName'
import WaiverDialog from '../orders/WaiverDialog.vue'
import { resellerApi } from './api'
import OwnSales from './OwnSales.vue'
import ResellerFunds from './ResellerFunds.vue'
import ResellerHandOvers from './ResellerHandOvers.vue'

const shares = [{ method: 'counter', tender: { code: agencyFunds, name: '', name_en: '' }, amount: yuan(31) }]
const textOf = async (render: () => unknown) => (await mountPage({ render })).view.text()

it.each([true, false])('tells only the reseller to hand a refund to the passenger: %s', async (isReseller) => {
  await signInWith()
  vi.spyOn(useAccessStore(), 'isReseller', 'get').mockReturnValue(isReseller)
  const result = { order: sampleOrder(), cash_paid_out: yuan(isReseller ? 31 : 0), cash_due: yuan(0), tenders_paid_out: [], tenders_due: [] }
  const reseller = { name: 'Harbour Kiosk', order_ids: [], owed: yuan(5), hand_overs: [] }
  const text = await textOf(() => [h(AfterSaleResult, { text: '', result, isResumed: false, shares, reseller: reseller.name }), h(ResellerHandOvers, { reseller })])
  const found = [/hand-over is recorded/, /Harbour Kiosk has yet to hand ¥5/, /collects it from Harbour Kiosk/].map((each) => each.test(text))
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

it.each([true, false])('offers a voucher only where it is not refused: %s', async (noCredit) => {
  await signInWith()
  const { view } = await mountPage({ render: () => h(WaiverDialog, { order: sampleOrder(), noCredit }) })
  const store = useSettingsStore()
  store.settings = { ...store.settings!, vouchers: true }
  await nextTick()
  expect(view.text().includes('Refund as a voucher')).toBe(!noCredit)
})

it('lists a sale with its travel date', async () => {
  await signInWith()
  const order = sampleOrder()
  order.tickets[0]!.departs_at = '2027-03-09T07:45:00+08:00'
  const sale = { booking_id: 'b', reference: 'R', sold_at: '2026-12-17T18:00:00+08:00', paid: yuan(31), refunded: yuan(0), owed: yuan(0), commission: yuan(0), commission_rate: 0, disrupted: false, order }
  vi.spyOn(resellerApi, 'sales').mockResolvedValue({ sales: [sale], next_cursor: null })
  expect(await textOf(() => h(OwnSales))).toMatch(/Mar.*07:45/)
})

it("tells an agency's funds from a payment at the counter", async () => {
  await signInWith()
  const history = ['2026-12-17T18:00:00+08:00', '2026-12-18T09:00:00+08:00'].map((at) => ({ what: 'paid' as const, at, method: 'counter', order_id: at, total: yuan(31) }))
  const entries = [{ kind: 'paid', method: 'balance', at: history[0]!.at }, { kind: 'paid', method: 'counter', at: history[1]!.at }] as TimelineEntry[]
  expect(await textOf(() => h(BookingHistory, { booking: sampleBooking({ money: { ...sampleBooking().money, history } }), entries }))).toMatch(/Agency account.*Ticket office/)
})

it.each([[31, /You get this refund from Harbour Kiosk/], [0, /You have collected this refund from Harbour Kiosk/]])('says whether the refund was collected: %i due', async (due, text) => {
  await signInWith()
  const money = { ...sampleBooking().money, refunded_to: shares, due_at_counter: yuan(due), reseller: { name: 'Harbour Kiosk', order_ids: [] } }
  expect(await textOf(() => h(BookingPayments, { booking: sampleBooking({ money }) }))).toMatch(text)
})
