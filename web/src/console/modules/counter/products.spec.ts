import { flushPromises } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { h, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import type { ExtraOffer, FareOffer, Journey, OrderCard } from '@/api/types'
import { useProductStore } from '@/features/product/productStore'
import { useSettingsStore } from '@/stores/settings'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { beforeSampleTrip, sampleBooking, sampleCatalog, sampleFares, sampleLeg, sampleOrder, sampleProduct, sampleTicket, yuan } from '@/test-samples'
import OrderActions from '../orders/OrderActions.vue'
import { journeyOf, productNames } from '../orders/orderText'
import { counterApi } from './api'
import ChangeChoice from './ChangeChoice.vue'
import ChangeDialog from './ChangeDialog.vue'
import ExtrasChoice from './ExtrasChoice.vue'
import RefundDialog from './RefundDialog.vue'
import SaleFlow from './SaleFlow.vue'
import SaleForm from './SaleForm.vue'
import { findPass, lacksPass, passengerOfSale, salePassenger } from './salePassenger'
import StationField from './StationField.vue'
import TenderForm from './TenderForm.vue'

vi.mock('./useOwnShift', () => ({ useOwnShift: () => ({ pending: false, data: { automatic: false } }) }))

const named = (code: string, name_en: string) => ({ code, name: '', name_en })
const card: OrderCard = { ...named('ten', 'Ten trips'), kind: 'pass', rides: 10, rides_used: 3, refundable_until: '2099-01-01T00:00:00Z' }
const pass = sampleOrder({ order_id: 'pass', card, tickets: [], legs: [] })
const bicycle: ExtraOffer = { ...named('bicycle', 'Bicycle'), category: 'bicycle', description: '', description_en: '', price: yuan(9), per_ticket_max: 1, passenger_types: ['adult'] }
const nothing = yuan(0)

it('shows an operator with one fare nothing about products', async () => {
  await signInWith()
  const { view } = await mountPage({ render: () => h(SaleForm, { catalog: sampleCatalog() }) })
  expect(view.findAll('button').map((button) => button.text())).toEqual(['Add return', 'Choose seats', 'Promo code', 'F4', 'Hold seats'].map((text) => expect.stringContaining(text)))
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
  const takeCash = vi.spyOn(counterApi, 'pay')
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
  const refund = vi.spyOn(counterApi, 'refundCard').mockResolvedValue({ order: { ...pass, status: 'REFUNDED', refunded_as_credit: yuan(70) }, cash_paid_out: nothing, cash_due: nothing, tenders_paid_out: [], tenders_due: [] })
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

const refusal = (code: string) => new ApiError({ code, status: 409, text: undefined, field: undefined })
const bicycles = sampleProduct('bicycle', 'Bicycle', { kind: 'extra', category: 'bicycle' })
const trainWith = (products: FareOffer[]) => [{ legs: [sampleLeg()], classes: [{ class: 'second', name: '', name_en: '', available: 9, price: yuan(100), products }] } as Journey]

async function openSale() {
  await signInWith()
  vi.spyOn(api, 'journeys').mockResolvedValue(trainWith(sampleFares))
  vi.spyOn(counterApi, 'extras').mockResolvedValue([bicycle])
  const page = await mountPage({ render: () => h(SaleForm, { catalog: { ...sampleCatalog(bicycles), return_percent: 10 } }) })
  for (const field of page.view.findAllComponents(StationField)) await field.setValue(sampleLeg().from)
  async function chooseTrain() {
    await flushPromises()
    await page.view.findAll('[type=radio]').at(-1)!.setValue(true)
    await flushPromises()
  }
  await chooseTrain()
  return { ...page, chooseTrain, pressKey: (key: string) => page.view.get('form').trigger('keydown', { key }) }
}

it('lists the counter’s fares, and after a refusal what is left of them', async () => {
  vi.spyOn(counterApi, 'hold').mockRejectedValue(refusal('product_sold_out'))
  const { view, submit } = await openSale()
  expect(vi.mocked(api.journeys).mock.lastCall?.[0].channel).toBe('counter')
  vi.mocked(api.journeys).mockResolvedValue(trainWith(sampleFares.map((fare) => (fare.available ? { ...fare, available: 0 } : fare))))
  await view.findAll('[aria-label="Passenger 1"] input')[1]!.setValue('E12345678')
  await view.get('[aria-label="Passenger 1"] input').setValue('Ann')
  await submit()
  expect(view.get('[aria-label=Fare]').text()).toContain('Sold out')
})

it('prices an extra for both ways of a return', async () => {
  const { view, chooseTrain, pressKey } = await openSale()
  await pressKey('F8')
  await chooseTrain()
  await pressKey('F7')
  expect(view.get('[data-options]').text()).toBe('Bicycle · ¥18')
})

it('warns that a ticked extra is not sold if the return lacks it', async () => {
  const { view, chooseTrain, pressKey } = await openSale()
  await pressKey('F7')
  await view.get('[data-options] input[type=checkbox]').setValue(true)
  expect(view.text()).not.toContain('will not be booked')
  vi.mocked(counterApi.extras).mockResolvedValue([])
  await pressKey('F8')
  await chooseTrain()
  expect(view.text()).toContain('“Bicycle” isn’t offered on the chosen journey')
})

it('takes a pass that the counter does not sell, whose holder needs no fare', async () => {
  const { view, pressKey } = await openSale()
  vi.spyOn(counterApi, 'search').mockResolvedValue({ orders: [pass], truncated: false, up_to_date: true })
  useSettingsStore().settings = { ...useSettingsStore().settings!, passes: true, passengers_max: 5 }
  for (const key of ['F4', 'F4', 'F7']) await pressKey(key)
  const saver = view.get<HTMLInputElement>('[value=saver]')
  await view.get('[value=flex]').setValue(true)
  expect(saver.element.disabled).toBe(true)
  await view.get('[data-options] input:not([type=checkbox])').setValue('K7QM2XPD')
  await flushPromises()
  expect(saver.element.disabled).toBe(false)
})

it('offers extras that only the counter sells', async () => {
  await signInWith('changeAnyExtras')
  vi.setSystemTime(beforeSampleTrip)
  vi.spyOn(counterApi, 'products').mockResolvedValue(sampleCatalog(bicycles))
  const { button } = await mountPage({ render: () => h(OrderActions, { booking: sampleBooking() }) })
  expect(button('Extras')).toBeDefined()
})

it('removes an extra that the counter does not sell', async () => {
  await signInWith()
  vi.setSystemTime(beforeSampleTrip)
  vi.spyOn(counterApi, 'extras').mockResolvedValue([])
  const onChosen = vi.fn()
  const { view } = await mountPage({ render: () => h(ExtrasChoice, { booking: sampleBooking({}, [sampleTicket(1, { extras: [bicycle] })]), onChosen }) })
  await view.get('input').setValue(false)
  expect(onChosen).toHaveBeenLastCalledWith({ tickets: [{ ticket_id: 'abc-1', extras: [] }] })
})

it('asks for the current prices before a sale, and when that of a card is refused', async () => {
  await signInWith()
  vi.spyOn(counterApi, 'orderCard').mockRejectedValue(refusal('quote_outdated'))
  const { view, submit } = await mountPage({ render: () => h(SaleFlow, { catalog: sampleCatalog(sampleProduct('gift', 'Gift', { kind: 'gift_card' })) }) })
  const flow = view.findComponent(SaleFlow)
  flow.vm.reset('card')
  await flushPromises()
  await submit()
  expect(flow.emitted('reloadCatalog')).toHaveLength(2)
})

it('changes a ticket without the extra that has no room', async () => {
  await signInWith()
  vi.setSystemTime(beforeSampleTrip)
  useProductStore().catalog = sampleCatalog(bicycles)
  vi.spyOn(api, 'journeys').mockResolvedValue([])
  const quote = vi.spyOn(counterApi, 'quoteChange').mockRejectedValue(new ApiError({ ...refusal('extra_sold_out').problem, field: 'extras.bicycle' }))
  const { view } = await mountPage({ render: () => h(ChangeDialog, { booking: sampleBooking() }) })
  view.findComponent(ChangeChoice).vm.$emit('chosen', { ticket_ids: ['abc-1'], legs: [] })
  await flushPromises()
  await view.get('[value=bicycle]').setValue(true)
  expect(quote.mock.lastCall?.[1].without_extras).toEqual(['bicycle'])
})

it('asks for a pass that was sold, after its product is deleted', async () => {
  await signInWith('listTenders')
  vi.spyOn(counterApi, 'terms').mockResolvedValue({ tenders: [], names_required: true, void_minutes: 15, passes_sold: true })
  const { view } = await mountPage({ render: () => h(SaleForm, { catalog: sampleCatalog() }) })
  expect(view.get('[aria-keyshortcuts=F7]').text()).toMatch(/pass/i)
})
