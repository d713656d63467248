import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import type { KnownTraveller, Order, Quote, Settings } from '@/api/types'
import CardDetails from '@/features/card/CardDetails.vue'
import { useGuestStore } from '@/features/guest/guestStore'
import { endedOrderText } from '@/features/order/endedOrderText'
import KnownTravellers from '@/features/passenger/KnownTravellers.vue'
import PassengerForm from '@/features/passenger/PassengerForm.vue'
import LegTerms from '@/features/terms/LegTerms.vue'
import OrderTerms from '@/features/terms/OrderTerms.vue'
import RefundDialog from '@/features/ticket/RefundDialog.vue'
import TicketCard from '@/features/ticket/TicketCard.vue'
import TripCard from '@/features/trip/TripCard.vue'
import { blankPassenger } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import { sampleBooking, sampleExtra, sampleLeg, sampleOrder, samplePass, sampleTicket, yuan } from '@/test-samples'

const global = { stubs: { RouterLink: RouterLinkStub, TicketCode: true } }
const senior = { code: 'senior', name: '长者', name_en: 'Senior' }

beforeEach(() => void setActivePinia(createPinia()))

it('offers the operator’s passenger types, with who may have them', () => {
  const type = { percent: 100, needs_companion: false, needs_document: false, trips_per_year: 0 }
  const passenger_types = [{ ...type, code: 'adult', name: '成人', name_en: 'Adult' }, { ...type, ...senior, age_min: 65, proof: '身份证', proof_en: 'ID card', needs_document: true }]
  useSettingsStore().settings = { documents_required: false, passenger_types } as Settings
  const form = mount(PassengerForm, { props: { n: 1, allowsInfants: true, modelValue: { name: '', document_type: 'passport', document_number: '', type: 'senior' } } })
  expect(form.get('select').findAll('option').map((option) => option.text())).toEqual(['Adult', 'Senior', 'Infant on lap'])
  expect(form.text()).toContain('Ages 65 and over · Bring: ID card')
  expect(form.text()).toContain('This passenger type needs an ID number')
})

it('shows on a ticket what it was sold as', () => {
  const ticket = sampleTicket(1, {
    passenger_type_name: senior, product: { code: 'flex', name: '', name_en: 'Flex' }, extras: [sampleExtra(), sampleExtra()], discounts: [{ kind: 'return', amount: yuan(5) }],
  })
  const card = mount(TicketCard, { props: { ticket }, global })
  expect(card.text()).toContain('Senior')
  expect(card.findAll('li').map((line) => line.text())).toEqual(['Flex', '2 × Bicycle · ¥18', 'Return discount · −¥5'])
  expect(mount(TicketCard, { props: { ticket: sampleTicket(1) }, global }).find('ul').exists()).toBe(false)
})

it('explains a refund’s fee, and refunds as credit at the quote for that', async () => {
  useSettingsStore().settings = { vouchers: true } as Settings
  const cost = { fee: yuan(30), lost_discount: yuan(10), returned_discount: yuan(5), to_return: yuan(70) }
  vi.spyOn(api, 'refundQuote').mockImplementation(async (_id, _tickets, asCredit) => ({ ...cost, quote: asCredit ? 'credit' : 'money' }) as Quote)
  const refund = vi.spyOn(api, 'refund').mockResolvedValue(sampleOrder())
  const dialog = mount(RefundDialog, { props: { bookingId: 'abc', tickets: [sampleTicket(1, { non_refundable: yuan(20) })], preselected: ['abc-1'] } })
  await flushPromises()
  expect(dialog.text()).toContain('Refund fee ¥20')
  expect(dialog.text()).toContain('Discount that your other tickets lose: ¥10')
  expect(dialog.text()).toContain('earlier refund or change: ¥5')
  expect(dialog.text()).toContain('at least ¥20 is not paid back')
  await dialog.findAll('input').at(-1)!.setValue(true)
  await flushPromises()
  expect(dialog.text()).toContain('You’ll get a voucher for ¥70')
  await dialog.findAll('button').at(-1)!.trigger('click')
  expect(refund).toHaveBeenCalledWith('abc', ['abc-1'], 'credit', expect.any(String), true)
})

it('does not call other extras a change of trains', () => {
  const replaces = { order_id: 'abc', ticket_ids: ['abc-1'], extras_only: true } as Order['replaces']
  const withExtras = (changes: Partial<Order>) => sampleBooking({ orders: [sampleOrder(), sampleOrder({ order_id: 'def', replaces, ...changes })] })
  const booking = withExtras({ status: 'RESERVED', due: yuan(9), hold_expires_at: '2026-12-17T18:10:00+08:00' })
  expect(mount(TripCard, { props: { booking, upcoming: true }, global }).text()).toContain('Pay ¥9 by 18:10 to add your extras')
  expect(endedOrderText(withExtras({ status: 'EXPIRED' }))).toContain('extras weren’t paid for')
})

it('lists an order without tickets by its pass', () => {
  const booking = sampleBooking({ orders: [sampleOrder({ tickets: [], legs: [], card: samplePass({ rides_used: 3 }) })], journeys: [] })
  const text = mount(TripCard, { props: { booking, upcoming: true }, global }).text()
  expect(text).toContain('Ten-trip cardLi Hua · 7 of 10 rides left')
  expect(text).toContain('Confirmed')
})

it('tells an operator’s own type `infant` from an infant on a lap', async () => {
  useSettingsStore().settings = { documents_required: false, passenger_types: ['adult', 'child', 'infant'].map((code) => ({ code, name_en: code })) } as Settings
  const form = mount(PassengerForm, { props: { n: 1, allowsInfants: true, modelValue: blankPassenger() } })
  expect(form.findAll('option').map((option) => option.text())).toEqual(['adult', 'child', 'infant', 'Infant on lap'])
  await form.get('select').setValue('infant')
  expect(form.emitted('update:modelValue')).toEqual([[{ ...blankPassenger(), type: 'infant' }]])
})

it('keeps the extras of a form that a saved passenger fills', async () => {
  vi.spyOn(api, 'travellers').mockResolvedValue([{ ...blankPassenger(), name: 'Ann' } as KnownTraveller])
  const extraCounts = { 0: { bicycle: 1 } }
  const view = mount(KnownTravellers, { props: { max: 5, modelValue: [{ ...blankPassenger(), extraCounts }] } })
  await view.get('button').trigger('click')
  await flushPromises()
  await view.get('button').trigger('click')
  expect(view.emitted('update:modelValue')).toMatchObject([[[{ name: 'Ann', extraCounts }]]])
})

it('can go back to a refund of money when there is no quote for a voucher', async () => {
  useSettingsStore().settings = { vouchers: true } as Settings
  vi.spyOn(api, 'refundQuote').mockResolvedValueOnce({ fee: yuan(0), to_return: yuan(70) } as Quote).mockRejectedValue(new ApiError(networkProblem))
  const dialog = mount(RefundDialog, { props: { bookingId: 'abc', tickets: [sampleTicket(1)], preselected: ['abc-1'] } })
  await flushPromises()
  await dialog.findAll('input').at(-1)!.setValue(true)
  await flushPromises()
  expect(dialog.text()).toContain('Refund as a voucher')
})

const saver = { code: 'saver', name: '', name_en: 'Saver' }
const termsOf = (order: Order) => mount(OrderTerms, { props: { order }, global: { stubs: { LegTerms: true } } }).findAllComponents(LegTerms).map((each) => each.props())

it('warns on the payment page that a part of the booking may lose its discount', () => {
  const textOf = (more: object) => mount(OrderTerms, { props: { order: sampleOrder({ tickets: [sampleTicket(1, more), sampleTicket(2, more)] }) }, global: { stubs: { LegTerms: true } } }).text()
  expect(textOf({ discounts: [{ kind: 'group', amount: yuan(5) }] })).toContain('the others may lose their discount')
  expect(textOf({})).not.toContain('discount')
})

it('shows a waitlist order the terms of its fare', () => {
  const { departure_id, from, to } = sampleLeg()
  const order = sampleOrder({ tickets: [], waits_for: { wishes: [{ departure_id, from, to }], product: saver } as Order['waits_for'] })
  expect(termsOf(order)).toMatchObject([{ leg: { product: 'saver' } }])
})

it('shows the terms of a pass apart from those of the others’ fare', () => {
  const pass = { code: 'ten', name: '', name_en: 'Ten trips', pass_id: 'p' }
  const tickets = [sampleTicket(1, { pass, price: yuan(9) }), sampleTicket(2, { product: saver, price: yuan(21) }), sampleTicket(3, { place: 'lap', price: yuan(0) })]
  const terms = termsOf(sampleOrder({ tickets }))
  expect(terms).toMatchObject([{ leg: { product: 'ten', prices: [900] } }, { leg: { product: 'saver', prices: [2100] } }])
  expect(terms[0]?.title).toContain('Ten trips')
})

it.each([true, false])('sends the holder of a pass to the ticket office only without an account: %s', (isGuest) => {
  vi.spyOn(useGuestStore(), 'canOpen').mockReturnValue(isGuest)
  const props = { order: sampleOrder({ status: 'TICKETED' }), card: samplePass({ last_day: '2099-01-01' }) }
  const text = mount(CardDetails, { props, global: { stubs: { ...global.stubs, PassCard: true } } }).text()
  expect([text.includes('ticket office'), text.includes('Reserve a seat')]).toEqual([isGuest, !isGuest])
})
