import { config, flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { TicketActions } from '@/api/types'
import { beforeSampleTrip, refusedAction, sampleActions, sampleBooking, sampleJourney, sampleJourneyLeg, sampleTicket } from '@/test-samples'
import BookingTickets from './BookingTickets.vue'

vi.mock('vue-router', () => ({ useRouter: vi.fn() }))
config.global.stubs['RouterLink'] = true

beforeEach(() => {
  vi.setSystemTime(beforeSampleTrip)
  setActivePinia(createPinia())
  vi.spyOn(api, 'ticketCode').mockResolvedValue('')
})

it('refunds all tickets but those that were used at a gate', async () => {
  const quote = vi.spyOn(api, 'refundQuote').mockReturnValue(new Promise(() => {}))
  const tickets = [sampleTicket(1, { checked_in: true }), sampleTicket(2), sampleTicket(3)]
  const view = mount(BookingTickets, { props: { booking: sampleBooking({}, tickets) } })
  await view.findAll('button').at(-1)!.trigger('click')
  await flushPromises()
  expect(view.findAll('dialog li').map((item) => item.text().slice(0, 11))).toEqual(['Passenger 2', 'Passenger 3'])
  expect(quote).toHaveBeenCalledWith('abc', ['abc-2', 'abc-3'], undefined)
})

it('leads to the new time, and shows what was booked beside it', () => {
  const { departure_id, service, from, to } = sampleTicket(1)
  const schedule_change = { departure_id, service, from, to, departs_at: '2026-12-31T05:00:00+08:00', arrives_at: '2026-12-31T10:25:00+08:00' }
  const late = { schedule_change, expected_departs_at: '2026-12-31T05:20:00+08:00', expected_arrives_at: '2026-12-31T10:45:00+08:00' }
  const legs = [sampleJourneyLeg({ ...late, status: 'delayed', fee_free: true })]
  const view = mount(BookingTickets, { props: { booking: sampleBooking({ journeys: [sampleJourney({ legs })] }, [sampleTicket(1, late)]) } })
  expect(view.find('[role=status]').text()).toMatch(/05:00–10:25.*06:15–11:40.*20 min late.*without a fee/)
  expect(view.find('article').text()).toMatch(/05:20\s*Booked 06:15/)
})

it('says that a train leaves early', () => {
  const early = { expected_departs_at: '2026-12-31T06:00:00+08:00' }
  const view = mount(BookingTickets, { props: { booking: sampleBooking({ journeys: [sampleJourney({ legs: [sampleJourneyLeg(early)] })] }, [sampleTicket(1, early)]) } })
  expect(view.find('[role=status]').text()).toMatch(/15 min early.*06:00–11:40/)
})

it('expects nothing of a late train that has arrived', () => {
  vi.setSystemTime('2027-01-31T12:00:00+08:00')
  const legs = [sampleJourneyLeg({ status: 'delayed', expected_arrives_at: '2026-12-31T12:00:00+08:00' })]
  const view = mount(BookingTickets, { props: { booking: sampleBooking({ journeys: [sampleJourney({ legs })] }) } })
  expect(view.find('[role=status]').text()).toContain('Ran about 20 min late: 31 Dec 06:15–12:00.')
})

it('says what to do when a refund would leave a child alone', async () => {
  const problem = { code: 'child_alone', status: 422, text: { zh: '儿童须与成人同行', en: 'A child travels with an adult' }, field: 'ticket_ids' }
  vi.spyOn(api, 'refundQuote').mockRejectedValue(new ApiError(problem))
  const view = mount(BookingTickets, { props: { booking: sampleBooking({}, [sampleTicket(1), sampleTicket(2)]) } })
  await view.findAll('button').at(-1)!.trigger('click')
  await flushPromises()
  expect(view.find('dialog [role=alert]').text()).toContain('Select their ticket too')
  expect(view.findAll('dialog button').at(-1)!.attributes('disabled')).toBeDefined()
})

const offers = ['without a fee', 'Choose a seat', 'Change', 'Refund']
const gone = refusedAction('Too late')

it.each<[string, Partial<TicketActions> | undefined, string[]]>([
  ['everything', {}, offers],
  ['no change', { change: gone }, ['without a fee', 'Choose a seat', 'Refund']],
  ['a refund together with the child', { refund: refusedAction('A child travels with an adult', 'child_alone') }, offers],
  ['only a change', { refund: gone, seat: gone }, ['Change']],
  ['nothing, for a booking from a list', undefined, []],
])('offers what the server allows, whatever the clock says: %s', (_, actions, expected) => {
  vi.setSystemTime('2027-06-01T00:00:00+08:00')
  const journeys = [sampleJourney({ legs: [sampleJourneyLeg({ fee_free: true })] })]
  const view = mount(BookingTickets, { props: { booking: sampleBooking({ journeys, actions: actions && [sampleActions(sampleTicket(1), actions)] }) } })
  const shown = view.findAll('button, [role=status]').map((each) => each.text())
  expect(offers.filter((offer) => shown.some((text) => text.includes(offer)))).toEqual(expected)
})
