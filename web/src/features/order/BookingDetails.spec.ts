import { flushPromises, shallowMount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { Booking, Order } from '@/api/types'
import { useOrderStore } from '@/stores/orders'
import { sampleActions, sampleBooking, sampleJourney, sampleJourneyLeg, sampleOrder, sampleOrderLeg, sampleTicket, yuan } from '@/test-samples'
import BookingDetails from './BookingDetails.vue'

const booking = shallowRef<Booking>()
vi.mock('./useBooking', () => ({ useBooking: () => ({ booking }) }))

beforeEach(() => void setActivePinia(createPinia()))

function page(changes: Partial<Booking>) {
  booking.value = sampleBooking(changes)
  const stubs = { RouterLink: true, UiNotice: false, DisruptionCauses: false, JourneyRemedies: false, BookingConfirmation: false }
  return shallowMount(BookingDetails, { props: { id: 'abc' }, global: { stubs } })
}

const missed = sampleJourney({ journey_id: 'abc-2', status: 'broken', legs: [sampleJourneyLeg({ state: 'missed' })] })
const replaces = { order_id: 'old', reference: '', fee: yuan(0), ticket_ids: ['old-1'] }
const oldOrder = (status: Order['status'], legs = [sampleOrderLeg()]) => sampleOrder({ order_id: 'old', status, legs, tickets: [sampleTicket(1, { ticket_id: 'old-1', status: status as 'TICKETED' })] })
const cancelledTrain = [sampleOrderLeg({ departure_id: '9-20261231', service: 'G9', status: 'cancelled' })]
const refundedMoney = { ...sampleBooking().money, refunded: yuan(553) }

it('warns of a broken journey before payment, and wishes no good trip after it', async () => {
  const view = page({ orders: [sampleOrder({ status: 'RESERVED' })], journeys: [missed] })
  expect(view.get('[role=alert]').text()).toMatch(/can’t reach.*previous journey arrives too late/)
  booking.value = sampleBooking({ journeys: [missed] })
  await flushPromises()
  expect(view.text()).toContain('Booking confirmed.')
  expect(view.text()).not.toContain('good trip')
})

it('shows a broken journey before one that was moved, and names the cancelled and the new train', () => {
  const journeys = [sampleJourney({ status: 'disrupted' }), missed].map((each) => ({ ...each, remedies: { first_open_leg: 1 } }))
  expect(page({ orders: [oldOrder('CHANGED', cancelledTrain), sampleOrder({ replaces })], journeys }).text()).toMatch(/can’t reach.*is affected.*G9 is cancelled.*now for train G101, which leaves .* on 31 Dec at 06:15/)
})

it('names a lost wheelchair seat, and a move off a train that runs, as the reason for rights', () => {
  const journeys = [sampleJourney({ status: 'disrupted', remedies: { first_open_leg: 1 }, legs: [sampleJourneyLeg({ fee_free: true })] })]
  const actions = [sampleActions(sampleTicket(1), { seat_away_from: { code: 'chair', name: '', name_en: 'Wheelchair place' } })]
  expect(page({ journeys, actions }).text()).toContain('is not on a seat for “Wheelchair place”')
  const orders = [oldOrder('CHANGED', [sampleOrderLeg({ departure_id: 'earlier' })]), sampleOrder({ replaces })]
  expect(page({ journeys, orders }).text()).toContain('now for train G101')
})

it('says that the rights remain when the trains run again', () => {
  expect(page({ journeys: [sampleJourney({ status: 'disrupted', remedies: { first_open_leg: 1 } })] }).text()).toMatch(/running as planned.*still apply/)
})

it.each<[Order['status'], Partial<Order>, string]>([
  ['TICKETED', { status: 'CANCELLED' }, 'Your unpaid change was cancelled. You keep your original tickets.'],
  ['TICKETED', { status: 'CANCELLED', legs: cancelledTrain }, 'Your unpaid change was cancelled. The train you chose isn’t running. You keep your original tickets.'],
  ['REFUNDED', { status: 'CANCELLED' }, 'Your unpaid change was cancelled.'],
  ['REFUNDED', { status: 'EXPIRED' }, 'Your change has expired unpaid, so it was cancelled.'],
])('says what became of an unpaid change of %s tickets (%#)', (old, change, text) => {
  expect(page({ orders: [oldOrder(old), sampleOrder({ ...change, replaces })] }).get('[role=status]').text()).toBe(text)
})

it.each<[string, Partial<Booking>]>([
  ['refund', { orders: [oldOrder('REFUNDED')], money: refundedMoney }],
  ['move', { orders: [oldOrder('CHANGED'), sampleOrder({ replaces })] }],
])('does not confirm an operator’s %s as the passenger’s own', async (_, after) => {
  const view = page({ orders: [oldOrder('TICKETED')] })
  booking.value = sampleBooking(after)
  await flushPromises()
  expect(view.text()).not.toContain('confirmed')
})

it('confirms the passenger’s refund until there is a change to pay, and then that payment', async () => {
  vi.spyOn(api, 'refund').mockResolvedValue(sampleOrder())
  const view = page({ orders: [oldOrder('TICKETED')] })
  booking.value = sampleBooking({ orders: [oldOrder('TICKETED')], money: refundedMoney })
  await useOrderStore().refund('old', ['old-2'], 'q', 'k')
  await flushPromises()
  expect(view.text()).toContain('Refund confirmed')
  booking.value = { ...booking.value, orders: [oldOrder('TICKETED'), sampleOrder({ status: 'RESERVED', replaces })] }
  await flushPromises()
  expect(view.text()).not.toContain('confirmed')
  booking.value = { ...booking.value, orders: [oldOrder('CHANGED'), sampleOrder({ replaces })] }
  await flushPromises()
  expect(view.text()).toContain('Change confirmed')
})

it.each([['counter', true], ['stripe', false]])('asks to collect the refund of a %s payment: %s', (method, asks) => {
  const history = [{ what: 'paid', method }] as Booking['money']['history']
  expect(page({ money: { ...sampleBooking().money, refunded: yuan(60), history } }).text().includes('collect it')).toBe(asks)
})

it.each([['refund_delayed', 'We still owe you ¥20'], ['refund_held', 'Your refund of ¥20 waits']])('does not show %s as paid', (field, notice) => {
  expect(page({ money: { ...refundedMoney, [field]: yuan(20) } }).text()).toContain(notice)
})

it.each([[20, /¥20 is still due/], [0, /^$/]])('sends the passenger to the counter only for what is due there: %i', (due, text) => {
  const history = [{ what: 'paid', method: 'counter' }] as Booking['money']['history']
  const view = page({ money: { ...refundedMoney, history, due_at_counter: yuan(due) } })
  expect(view.findAll('[role=status]').map((each) => each.text()).join('')).toMatch(text)
})

it('sends the passenger to the reseller for a refund that waits there', () => {
  const refunded_to = [{ method: 'counter', tender: { code: 'agency.funds', name: '', name_en: '' }, amount: yuan(20) }]
  const shown = page({ money: { ...refundedMoney, refunded_to, due_at_counter: yuan(20), reseller: { name: 'Pier Kiosk', order_ids: [] } } }).text()
  expect(shown).toContain('¥20 is still due to you. Collect it from Pier Kiosk')
  expect(shown).not.toContain('at a ticket office')
})
