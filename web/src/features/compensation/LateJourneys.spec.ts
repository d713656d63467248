import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import * as client from '@/api/client'
import type { Booking, Schemas, TicketAction } from '@/api/types'
import { addConsoleMessages } from '@/console/i18n'
import { refusedAction, sampleActions, sampleBooking, sampleJourney, sampleJourneyLeg, sampleTicket, yuan } from '@/test-samples'
import LateJourneys from './LateJourneys.vue'

beforeEach(() => void setActivePinia(createPinia()))

const { from, to, departs_at, arrives_at } = sampleTicket(1)
const late: Schemas['LateJourney'] = {
  journey_id: 'abc-1', passengers: 1, causes: [], due: yuan(138), paid: yuan(0), automatic: false, measured_at: 'arrival', claim_until: '2027-03-31T11:40:00+08:00',
  departure: { station: from, booked: departs_at!, actual: departs_at!, delay_minutes: 0 },
  arrival: { station: to, booked: arrives_at!, actual: '2026-12-31T12:55:00+08:00', delay_minutes: 75 },
}
const compensation = { order_id: 'abc', reference: 'K7QM2XPD', due: late.due, paid: late.paid, journeys: [late] }

async function shown(booking: Booking, asStaff = false, journey = late) {
  vi.spyOn(client, 'get').mockResolvedValue({ ...compensation, journeys: [journey] } as never)
  const view = mount(LateJourneys, { props: { booking, asStaff } })
  await flushPromises()
  return view
}

// The first ticket is used. The second is for this departure, on a journey of its own.
function withSecondTicket(refund: TicketAction, departure_id = '24-20261231'): Booking {
  const [used, other] = [sampleTicket(1, { checked_in: true }), sampleTicket(2, { departure_id })]
  const journeys = [sampleJourney({}, [used]), sampleJourney({ journey_id: 'abc-2', legs: [sampleJourneyLeg({ departure_id, ticket_ids: ['abc-2'] })] }, [other])]
  return sampleBooking({ journeys, actions: [sampleActions(used), sampleActions(other, { refund })] }, [used, other])
}
const free = { allowed: true, fee: yuan(0) }

it('says that a claim gives up a free refund, and still claims in one step', async () => {
  const claim = vi.spyOn(client, 'put').mockResolvedValue({ ...compensation, due: yuan(0) } as never)
  const view = await shown(withSecondTicket(free))
  expect(view.text()).toMatch(/If you did not travel.*full refund.*no longer possible.*Claim ¥138/)
  await view.findAll('button').at(-1)!.trigger('click')
  expect(claim).toHaveBeenCalledOnce()
})

it.each([
  ['is refused', withSecondTicket(refusedAction('It has left'))],
  ['has a fee', withSecondTicket({ allowed: true, fee: yuan(20) })],
  ['is for another journey', withSecondTicket(free, '25-20270107')],
])('does not point to a refund that %s', async (_, booking) => {
  const text = (await shown(booking)).text()
  expect(text).toContain('Claim ¥138')
  expect(text).not.toContain('did not travel')
})

it('speaks to staff about the passenger', async () => {
  addConsoleMessages()
  const text = (await shown(withSecondTicket(free), true)).text()
  expect(text).toMatch(/The passenger is due ¥138.*whether the passenger travelled.*the way the passenger paid/)
  expect(text).not.toMatch(/You are due|you did not travel|you paid/)
})

it.each([
  [20, 'Left 20 min late (the departure counts for compensation) · Arrived 1h 15m late'],
  [0, 'Did not leave late (the departure counts for compensation) · Arrived 1h 15m late'],
])('names a departure that was %i minutes late, if the scheme measures it', async (delay_minutes, text) => {
  const journey: typeof late = { ...late, measured_at: 'departure', departure: { ...late.departure, delay_minutes } }
  expect((await shown(sampleBooking(), false, journey)).text()).toContain(text)
})
