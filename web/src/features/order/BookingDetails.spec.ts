import { flushPromises, shallowMount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { shallowRef } from 'vue'
import type { Booking } from '@/api/types'
import { sampleBooking, sampleJourney, sampleJourneyLeg, sampleOrder, yuan } from '@/test-samples'
import BookingDetails from './BookingDetails.vue'

const booking = shallowRef<Booking>()
vi.mock('./useBooking', () => ({ useBooking: () => ({ booking }) }))

function page(changes: Partial<Booking>) {
  booking.value = sampleBooking(changes)
  const stubs = { RouterLink: true, UiNotice: false, DisruptionCauses: false, JourneyRemedies: false, BookingConfirmation: false }
  return shallowMount(BookingDetails, { props: { id: 'abc' }, global: { stubs } })
}

const missed = sampleJourney({ journey_id: 'abc-2', status: 'broken', legs: [sampleJourneyLeg({ state: 'missed' })] })
const replaces = { order_id: 'old', reference: '', fee: yuan(0), ticket_ids: ['old-1'] }

it('warns of a broken journey before payment, and wishes no good trip after it', async () => {
  const view = page({ orders: [sampleOrder({ status: 'RESERVED' })], journeys: [missed] })
  expect(view.get('[role=alert]').text()).toMatch(/can’t reach.*previous journey arrives too late/)
  booking.value = sampleBooking({ journeys: [missed] })
  await flushPromises()
  expect(view.text()).toContain('Booking confirmed.')
  expect(view.text()).not.toContain('good trip')
})

it('shows a broken journey before one that was moved, and names the new train', () => {
  const journeys = [sampleJourney({ status: 'disrupted' }), missed].map((each) => ({ ...each, remedies: { first_open_leg: 1 } }))
  expect(page({ orders: [sampleOrder({ replaces })], journeys }).text()).toMatch(/can’t reach.*is affected.*rebooked on train G101/)
})

it('says that an unpaid change was cancelled', () => {
  expect(page({ orders: [sampleOrder(), sampleOrder({ order_id: 'new', status: 'CANCELLED', replaces })] }).text()).toContain('unpaid change was cancelled')
})

it.each([['counter', true], ['stripe', false]])('asks to collect the refund of a %s payment: %s', (method, asks) => {
  const history = [{ what: 'paid', method }] as Booking['money']['history']
  expect(page({ money: { ...sampleBooking().money, refunded: yuan(60), history } }).text().includes('collect it')).toBe(asks)
})
