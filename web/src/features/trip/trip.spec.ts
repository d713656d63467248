import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, expect, it, vi } from 'vitest'
import { effectScope } from 'vue'
import { api } from '@/api/endpoints'
import { readEvents } from '@/api/eventStream'
import { useSessionStore } from '@/stores/session'
import { sampleBooking, sampleOrder, sampleOrderLeg, sampleTicket, yuan } from '@/test-samples'
import { knownJourneys, summaryOf } from './bookingSummary'
import { coalesced } from './coalesced'
import { journeysOfOrder } from './directions'
import { useTripChanges } from './useTripChanges'

vi.mock('@/api/eventStream')
afterEach(() => void vi.useRealTimers())

// "A B 8": from A to B, from 08:00 to 09:00.
const legs = (...rides: string[]) =>
  rides.map((ride, index) => {
    const [from = '', to = '', hour] = ride.split(' ')
    const at = (later: number) => new Date((Number(hour) + later) * 3_600_000).toISOString()
    const station = (code: string) => ({ code, name: code, name_en: code })
    return sampleOrderLeg({ leg: index + 1, from: station(from), to: station(to), departs_at: at(0), arrives_at: at(1) })
  })

it.each([
  [['A B 8'], [1]],
  [['A B 8', 'B C 20'], [2]],
  [['A B 8', 'B A 9'], [1, 1]],
  [['A B 8', 'B C 10', 'C A 30'], [2, 1]],
  [['A B 8', 'C D 30', 'D A 32'], [1, 2]],
])('splits %j into directions of %j legs', (rides, sizes) => {
  const tickets = rides.map((_, index) => sampleTicket(index + 1, { leg: index + 1 }))
  expect(journeysOfOrder(sampleOrder({ legs: legs(...rides), tickets })).map((direction) => direction.legs.length)).toEqual(sizes)
})

it.each([
  ['RESERVED', { status: 'partlyRefunded', price: yuan(553), remainder: { left: 1, total: 2 } }],
  ['TICKETED', { status: 'TICKETED', price: yuan(1106) }],
] as const)('sums up a booking whose cancelled train has a replacement that is %s', (status, summary) => {
  const first = sampleOrder({ tickets: [sampleTicket(1, { status: 'REFUNDED' }), sampleTicket(2)] })
  const replaces = { order_id: 'abc', reference: first.reference, ticket_ids: ['abc-1'], fee: yuan(0) }
  const change = sampleOrder({ order_id: 'def', status, replaces, tickets: [sampleTicket(1, { ticket_id: 'def-1', status })] })
  expect(summaryOf(sampleBooking({ orders: [first, change] }))).toEqual(summary)
})

it('runs a task once more for all calls during a run', async () => {
  const task = vi.fn(() => Promise.resolve())
  const run = coalesced(task)
  await Promise.all([run(), run(), run()])
  expect(task).toHaveBeenCalledTimes(2)
})

it('polls while it has no stream, and rests in a hidden tab', async () => {
  vi.useFakeTimers()
  setActivePinia(createPinia())
  vi.spyOn(api, 'signIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z' })
  await useSessionStore().signIn({ username: 'demo', password: 'demo-password' })
  vi.mocked(readEvents).mockRejectedValue(new Error('the server is away'))
  const onChange = vi.fn()
  const scope = effectScope()
  scope.run(() => useTripChanges(onChange))
  await vi.advanceTimersByTimeAsync(30_000)
  expect(onChange.mock.calls.length).toBeGreaterThan(4)

  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue('hidden')
  document.dispatchEvent(new Event('visibilitychange'))
  await flushPromises()
  vi.mocked(readEvents).mockClear()
  await vi.advanceTimersByTimeAsync(30_000)
  expect(readEvents).not.toHaveBeenCalled()
  scope.stop()
})

it('knows a refunded booking by its whole trip, not by its last change', () => {
  const out = sampleOrderLeg()
  const back = sampleOrderLeg({ leg: 2, from: out.to, to: out.from, departs_at: '2027-01-05T08:00:00+08:00' })
  const first = sampleOrder({ status: 'REFUNDED', legs: [out, back], tickets: [sampleTicket(1), sampleTicket(2, { leg: 2 })] })
  const replaces = { order_id: 'abc', reference: '', fee: yuan(0), ticket_ids: ['abc-2'] }
  const change = sampleOrder({ status: 'REFUNDED', replaces, legs: [{ ...back, leg: 1 }], tickets: [sampleTicket(3)] })
  expect(knownJourneys(sampleBooking({ orders: [first, change], journeys: [] })).map(({ journey_id }) => journey_id)).toEqual(['abc-1', 'abc-3'])
})
