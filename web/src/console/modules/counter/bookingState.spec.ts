import { mount } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Order } from '@/api/types'
import { signInWith } from '@/test-access'
import { beforeSampleTrip, sampleBooking, sampleJourney, sampleJourneyLeg, sampleOrder, sampleOrderLeg, sampleTicket } from '@/test-samples'
import BookingJourneys from './BookingJourneys.vue'
import BookingNotices from './BookingNotices.vue'
import { bookingStatus, changeableTickets } from './bookingState'

const bookingOf = (...orders: Partial<Order>[]) => sampleBooking({ orders: orders.map(sampleOrder) })
const { total } = sampleOrder()

beforeEach(() => void vi.setSystemTime(beforeSampleTrip))

it('gives a booking the status of its current tickets', () => {
  expect(bookingStatus(bookingOf({ status: 'CHANGED' }, { status: 'TICKETED' }, { status: 'EXPIRED' }))).toBe('TICKETED')
  expect(bookingStatus(bookingOf({ status: 'CHANGED' }, { status: 'REFUNDED' }))).toBe('REFUNDED')
  expect(bookingStatus(bookingOf({ status: 'PAID' }))).toBe('PAID')
})

it('changes a lost leg only while the journey has remedies, and never a used one', () => {
  const booking = sampleBooking({}, [sampleTicket(1, { checked_in: true }), sampleTicket(2, { status: 'REFUNDED' }), sampleTicket(3)])
  const legs = (['valid', 'lost', 'unreachable'] as const).map((state, index) => sampleJourneyLeg({ leg: index + 1, state, ticket_ids: [`abc-${index + 1}`] }))
  const ids = (remedies?: { first_open_leg: number }) => {
    const journey = sampleJourney({ legs, remedies })
    return changeableTickets({ ...booking, journeys: [journey] }, journey).map(({ ticket_id }) => ticket_id)
  }
  expect(ids({ first_open_leg: 2 })).toEqual(['abc-2', 'abc-3'])
  expect(ids()).toEqual(['abc-3'])
})

it.each<[string, Partial<Order>[]]>([
  ['on the waitlist', [{ status: 'PAID', tickets: [] }]],
  ['never paid', [{ status: 'EXPIRED' }]],
  ['1 ticket has been checked in', [{ tickets: [sampleTicket(1, { checked_in: true })] }]],
  ['Earlier tickets for G9', [{ status: 'CHANGED', tickets: [sampleTicket(1, { status: 'CHANGED', service: 'G9' })] }, {}]],
])('explains: %s', async (text, orders) => {
  await signInWith('getAnyBooking')
  expect(mount(BookingNotices, { props: { booking: bookingOf(...orders) } }).text()).toContain(text)
})

it('offers the remedies that the caller may carry out', async () => {
  await signInWith('refundAnyBooking')
  const offer = (...ticket_ids: string[]) => ({ ticket_ids, amount: total, until: '2026-12-20T08:00:00+08:00' })
  const journey = sampleJourney({ status: 'disrupted', remedies: { first_open_leg: 1, refund: offer('abc-1'), refund_with_return: offer('abc-1', 'def-1') } })
  const view = mount(BookingJourneys, { props: { booking: sampleBooking({ journeys: [journey] }) } })
  for (const button of view.findAll('button')) await button.trigger('click')
  expect(view.emitted('open')).toEqual([[{ kind: 'refund', ticketIds: ['abc-1'] }], [{ kind: 'refund', ticketIds: ['abc-1', 'def-1'] }]])
})

it('names the cancelled train of a journey that was moved', async () => {
  await signInWith('getAnyBooking')
  const old = { order_id: 'old', legs: [sampleOrderLeg({ departure_id: '9-20261231', service: 'G9', status: 'cancelled' })], tickets: [sampleTicket(1, { ticket_id: 'old-1', status: 'CHANGED' })] }
  const moved = bookingOf(old, { replaces: { order_id: 'old', reference: '', fee: total, ticket_ids: ['old-1'] } })
  const view = mount(BookingJourneys, { props: { booking: { ...moved, journeys: [sampleJourney({ status: 'disrupted' })] } } })
  expect(view.text()).toMatch(/G9 is cancelled.*now for train G101/)
})

it('does not address staff as the passenger', async () => {
  await signInWith('getAnyBooking')
  const legs = (['missed', 'lost', 'missed', 'unreachable', 'not_running'] as const).map((state, index) => sampleJourneyLeg({ leg: index + 1, state }))
  const view = mount(BookingJourneys, { props: { booking: sampleBooking({ journeys: [sampleJourney({ status: 'broken', legs })] }) } })
  const sentences = view.findAll('[role=status] p').map((each) => each.text())
  expect(sentences).toHaveLength(5)
  expect(sentences.join(' ')).not.toMatch(/\b(you|your|we)\b/i)
})

it('awaits no payment for a held ride that costs nothing', () => {
  expect(bookingStatus(bookingOf({ status: 'RESERVED', due: { ...total, amount: 0 } }))).toBe('unconfirmed')
  expect(bookingStatus(bookingOf({ status: 'RESERVED', due: total }))).toBe('RESERVED')
})
