import { config, flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { get } from '@/api/client'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { Booking, JourneyLeg } from '@/api/types'
import { beforeSampleTrip, sampleBooking, sampleJourney, sampleJourneyLeg, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import BookingTickets from './BookingTickets.vue'

vi.mock('@/api/client', async (original) => ({ ...(await original<object>()), get: vi.fn() }))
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

it('says what to do when a refund would leave a child alone', async () => {
  const problem = { code: 'child_alone', status: 422, text: { zh: '儿童须与成人同行', en: 'A child travels with an adult' }, field: 'ticket_ids' }
  vi.spyOn(api, 'refundQuote').mockRejectedValue(new ApiError(problem))
  const view = mount(BookingTickets, { props: { booking: sampleBooking({}, [sampleTicket(1), sampleTicket(2)]) } })
  await view.findAll('button').at(-1)!.trigger('click')
  await flushPromises()
  expect(view.find('dialog [role=alert]').text()).toContain('Select the child’s ticket too')
  expect(view.findAll('dialog button').at(-1)!.attributes('disabled')).toBeDefined()
})

const replaces = { order_id: 'old', reference: '', fee: yuan(0), ticket_ids: ['abc-1'] }
const freeJourney = (leg: Partial<JourneyLeg> = {}, first_open_leg?: number): Partial<Booking> => ({
  journeys: [sampleJourney({ legs: [sampleJourneyLeg({ fee_free: true, ...leg })], remedies: first_open_leg ? { first_open_leg } : undefined })],
})
const [enRoute, nextDay] = ['2026-12-31T07:00:00+08:00', '2027-01-01T00:00:00+08:00']
const all = ['without a fee', 'Change', 'Refund']

it.each<[string, string, Partial<Booking>, object, string[]]>([
  ['before a disrupted train leaves', beforeSampleTrip, freeJourney({}, 1), {}, all],
  ['on the way to a missed connection', enRoute, freeJourney({}, 2), {}, []],
  ['after a train that was missed', nextDay, freeJourney({ state: 'missed' }, 1), {}, all],
  ['after departure, if the terms allow a later train', enRoute, freeJourney(), {}, ['Change']],
  ['after departure, if they do not', enRoute, freeJourney(), { changes: [] }, []],
  ['after the day of travel', nextDay, freeJourney(), {}, []],
  ['during an unpaid change', beforeSampleTrip, { ...freeJourney({}, 1), orders: [sampleOrder(), sampleOrder({ order_id: 'new', status: 'RESERVED', tickets: [], replaces })] }, {}, []],
  ['after the only change', beforeSampleTrip, { orders: [sampleOrder({ replaces })] }, { one_change_only: true }, ['Refund']],
  ['after one of many changes', beforeSampleTrip, { orders: [sampleOrder({ replaces })] }, {}, ['Change', 'Refund']],
  ['after the only change, when disrupted', beforeSampleTrip, { ...freeJourney({}, 1), orders: [sampleOrder({ replaces })] }, { one_change_only: true }, all],
])('offers only what can be done %s', async (_, now, booking, terms, offers) => {
  vi.setSystemTime(now)
  vi.mocked(get).mockResolvedValue({ changes: [{}], one_change_only: false, ...terms } as never)
  const view = mount(BookingTickets, { props: { booking: sampleBooking(booking) } })
  await flushPromises()
  expect(all.filter((offer) => view.text().includes(offer))).toEqual(offers)
})

it('still offers the only change after a rebooking', async () => {
  vi.setSystemTime(beforeSampleTrip)
  const lost = sampleOrder({ order_id: 'old', status: 'REFUNDED', tickets: [sampleTicket(1, { ticket_id: 'old-1', status: 'REFUNDED' })] })
  vi.mocked(get).mockResolvedValue({ changes: [{}], one_change_only: true } as never)
  const view = mount(BookingTickets, { props: { booking: sampleBooking({ orders: [lost, sampleOrder({ replaces: { ...replaces, ticket_ids: ['old-1'] } })] }) } })
  await flushPromises()
  expect(view.text()).toContain('Change')
})

it('judges a ticket with added extras by the terms of its first sale', () => {
  const first = sampleOrder({ order_id: 'old', status: 'CHANGED', tickets: [], created_at: '2026-11-01T10:00:00+08:00' })
  const reissued = sampleOrder({ replaces: { ...replaces, extras_only: true }, tickets: [sampleTicket(1, { product: { code: 'flex', name: '', name_en: 'Flex' } })] })
  vi.mocked(get).mockResolvedValue({ changes: [{}] } as never)
  mount(BookingTickets, { props: { booking: sampleBooking({ orders: [first, reissued] }) } })
  expect(vi.mocked(get).mock.lastCall?.[1]).toMatchObject({ query: { product: 'flex', sold_at: first.created_at } })
})
