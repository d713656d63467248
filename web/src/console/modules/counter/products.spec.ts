import { flushPromises } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { h, shallowRef } from 'vue'
import { ApiError, networkProblem } from '@/api/problem'
import type { ExtraOffer, OrderCard } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { beforeSampleTrip, sampleBooking, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import { journeyOf, productNames } from '../orders/orderText'
import { counterApi } from './api'
import RefundDialog from './RefundDialog.vue'
import SaleForm from './SaleForm.vue'
import { findPass, lacksPass, passengerOfSale, salePassenger } from './salePassenger'
import TenderForm from './TenderForm.vue'

vi.mock('./useOwnShift', () => ({ useOwnShift: () => ({ pending: false, data: { automatic: false } }) }))

const named = (code: string, name_en: string) => ({ code, name: '', name_en })
const card: OrderCard = { ...named('ten', 'Ten trips'), kind: 'pass', rides: 10, rides_used: 3, refundable_until: '2099-01-01T00:00:00Z' }
const pass = sampleOrder({ order_id: 'pass', card, tickets: [], legs: [] })
const bicycle: ExtraOffer = { ...named('bicycle', 'Bicycle'), category: 'bicycle', description: '', description_en: '', price: yuan(9), per_ticket_max: 1, passenger_types: ['adult'] }
const nothing = yuan(0)

it('shows an operator with one fare nothing about products', async () => {
  await signInWith()
  const { view } = await mountPage({ render: () => h(SaleForm, { catalog: { products: [], return_percent: 0, group_discounts: [] } }) })
  expect(view.findAll('button').map((button) => button.text())).toEqual([expect.stringContaining('F4'), expect.stringContaining('Hold seats')])
  expect(productNames(sampleOrder())).toBe('')
})

it('names what an order has sold', () => {
  const ticket = sampleTicket(1, { product: named('saver', 'Saver'), extras: [bicycle, bicycle] })
  expect(productNames(sampleOrder({ tickets: [ticket, ticket] }))).toBe('Saver · Bicycle')
  expect(journeyOf(pass).route).toBe('Ten trips')
})

it('sells only the extras that are still offered to the passenger', () => {
  const who = salePassenger({ name: 'Ann', extras: [{ code: 'bicycle' }, { code: 'pet' }] })
  expect(passengerOfSale(who, [bicycle]).extras).toEqual([{ code: 'bicycle', quantity: 1 }])
  who.person.type = 'child'
  expect(passengerOfSale(who, [bicycle])).not.toHaveProperty('extras')
})

it('uses a pass only while the text that found it stands', async () => {
  vi.spyOn(counterApi, 'search').mockResolvedValue({ orders: [sampleOrder(), pass], truncated: false, up_to_date: true })
  const who = { ...salePassenger(), passText: 'K7QM2XPD' }
  await findPass(who)
  expect(passengerOfSale(who, []).pass_id).toBe('pass')
  who.passText = 'K7QM2XPE'
  expect(lacksPass(who)).toBe(true)
})

it('takes no cash until it knows what a voucher has paid', async () => {
  await signInWith()
  const order = shallowRef(sampleOrder({ status: 'RESERVED', due: yuan(553) }))
  const redeem = vi.spyOn(counterApi, 'redeem').mockRejectedValueOnce(new ApiError(networkProblem))
  redeem.mockResolvedValueOnce({ ...order.value, due: yuan(53), paid_by_voucher: yuan(500) })
  vi.spyOn(counterApi, 'order').mockRejectedValue(new ApiError(networkProblem))
  const takeCash = vi.spyOn(counterApi, 'takeCash')
  const { view, press, submit } = await mountPage({ render: () => h(TenderForm, { order: order.value, onChanged: (now) => (order.value = now) }) })
  expect(view.text()).not.toContain('Voucher')
  await view.get('form').trigger('keydown', { key: 'F7' })
  await view.get('[name=voucher]').setValue('CODE')
  await press('Apply')
  await submit()
  expect(takeCash).not.toHaveBeenCalled()
  expect(redeem.mock.calls).toEqual([redeem.mock.calls[0], redeem.mock.calls[0]])
  expect(view.text()).toMatch(/Paid by voucher¥500Amount due¥53/)
})

it('refunds a pass as credit, and shows the code to hand over', async () => {
  await signInWith()
  vi.setSystemTime(beforeSampleTrip)
  vi.spyOn(counterApi, 'quoteCardRefund').mockResolvedValue({ order_id: 'pass', quote: 'q', valid_until: '', fee: nothing, to_pay: nothing, to_return: yuan(70), used: yuan(30), tickets: [] })
  const refund = vi.spyOn(counterApi, 'refundCard').mockResolvedValue({ order: { ...pass, status: 'REFUNDED', refunded_as_credit: yuan(70) }, cash_paid_out: nothing, cash_due: nothing })
  vi.spyOn(counterApi, 'voucher').mockResolvedValue({ code: '7K3M-Q9TD', balance: yuan(70) })
  const isOpen = shallowRef(false)
  const { view, submit } = await mountPage({ render: () => isOpen.value && h(RefundDialog, { booking: sampleBooking({ orders: [pass], journeys: [] }) }) })
  useSettingsStore().settings!.vouchers = isOpen.value = true
  await flushPromises()
  expect(view.text()).toMatch(/7 of 10 rides left.*Already used¥30/)
  await view.get('[type=checkbox]').setValue(true)
  await flushPromises()
  await submit()
  expect(refund.mock.calls[0]?.[1]).toEqual({ ticket_ids: [], as_credit: true, quote: 'q' })
  expect(view.text()).toContain('7K3M-Q9TD')
  expect(view.text()).not.toContain('Hand over in cash')
})
