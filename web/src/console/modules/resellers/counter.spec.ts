import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { agencyFunds } from '@/features/order/refundShare'
import { useAccessStore } from '@/stores/access'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleBooking, sampleOrder, yuan } from '@/test-samples'
import AfterSaleResult from '../counter/AfterSaleResult.vue'
import BookingHistory from '../counter/BookingHistory.vue'
import BookingNotices from '../counter/BookingNotices.vue'
import { methodName } from '../orders/methodName'
import { resellerApi } from './api'
import ResellerFunds from './ResellerFunds.vue'

const shares = [{ method: 'counter', tender: { code: agencyFunds, name: '', name_en: '' }, amount: yuan(31) }]
const textOf = async (render: () => unknown) => (await mountPage({ render })).view.text()

it.each([true, false])('tells only the reseller to hand a refund to the passenger: %s', async (isReseller) => {
  await signInWith()
  vi.spyOn(useAccessStore(), 'isReseller', 'get').mockReturnValue(isReseller)
  const result = { order: sampleOrder(), cash_paid_out: yuan(0), cash_due: yuan(0), tenders_paid_out: [], tenders_due: [] }
  const booking = sampleBooking({ money: { ...sampleBooking().money, refunded_to: shares } })
  const text = await textOf(() => [h(AfterSaleResult, { text: '', result, isResumed: false, shares }), h(BookingNotices, { booking })])
  expect([/Hand to the passenger¥31/, /collects ¥31\S* from you/, /Returned automatically/].map((each) => each.test(text))).toEqual([isReseller, isReseller, !isReseller])
})

it('names the reseller for its own payments only', async () => {
  await signInWith()
  const history = ['sold', 'changed'].map((order_id) => ({ what: 'paid' as const, at: '2026-12-17T18:00:00+08:00', method: 'counter' as const, order_id, total: yuan(31) }))
  const booking = sampleBooking({ money: { ...sampleBooking().money, history } })
  expect(await textOf(() => h(BookingHistory, { booking, reseller: { name: 'Harbour Kiosk', order_ids: ['sold'] } }))).toMatch(/Harbour Kiosk.*Ticket office/)
  expect(['balance', 'counter'].map((method) => methodName(method, 'Harbour Kiosk', (key) => key))).toEqual(['Harbour Kiosk', 'statement.methods.counter'])
})

it('says that sales are suspended in place of what is available', async () => {
  await signInWith()
  vi.spyOn(resellerApi, 'own').mockResolvedValue({ user: 'kiosk', company: '', commission_rate: 0, active: false, balance: yuan(100), credit_limit: yuan(0), available: yuan(100) })
  const text = await textOf(() => h(ResellerFunds))
  expect(text).toContain('Sales are suspended')
  expect(text).not.toContain('available')
})
