import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import type { Journey, NewPassenger } from '@/api/types'
import { sampleLeg, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import { useRepeatedRides, type Ride } from './useRepeatedRides'

const ride = sampleTicket(1) as Ride
const holder = { name: 'Li Hua', pass_id: 'pass' } as NewPassenger
const days = ['2027-01-04', '2027-01-05', '2027-01-06']
const legOn = (date: string, time = ride.departs_at.slice(10)) => sampleLeg({ departure_id: `${date}${time}`, from: ride.from, to: ride.to, departs_at: `${date}${time}` })
const journeys = (...legs: ReturnType<typeof legOn>[]) => legs.map((leg) => ({ legs: [leg] }) as Journey)
const quote = (amount: number) => ({ quote: 'q', total: yuan(amount) }) as Awaited<ReturnType<typeof api.quoteOrder>>

beforeEach(() => {
  vi.spyOn(api, 'journeys').mockImplementation(async ({ date }) => journeys(legOn(date, 'T05:55:00+08:00'), legOn(date)))
  vi.spyOn(api, 'quoteOrder').mockResolvedValue(quote(0))
  vi.spyOn(api, 'createOrder').mockResolvedValue(sampleOrder())
  vi.spyOn(api, 'pay').mockResolvedValue(sampleOrder())
})

function week() {
  const { results, reserve } = useRepeatedRides([ride], () => holder)
  return async () => (await reserve(days), days.map((day) => results.get(day)?.kind))
}

it('reserves the departure at the same time on each day, and goes on after a refusal', async () => {
  vi.mocked(api.createOrder).mockRejectedValueOnce(new ApiError({ ...networkProblem, code: 'sold_out', status: 409 }))
  expect(await week()()).toEqual(['refused', 'reserved', 'reserved'])
  expect(vi.mocked(api.createOrder).mock.calls.map(([{ legs }]) => legs[0]?.departure_id)).toEqual(days.map((day) => legOn(day).departure_id))
})

it('takes no other time, and never spends money', async () => {
  vi.mocked(api.journeys).mockResolvedValueOnce(journeys(legOn(days[0]!, 'T05:55:00+08:00')))
  vi.mocked(api.quoteOrder).mockResolvedValueOnce(quote(3))
  expect(await week()()).toEqual(['noService', 'notFree', 'reserved'])
  expect(api.createOrder).toHaveBeenCalledOnce()
})

it('stops at a lost answer, and then repeats that day with the same keys', async () => {
  const reserve = week()
  vi.mocked(api.pay).mockResolvedValueOnce(sampleOrder()).mockRejectedValueOnce(new ApiError({ ...networkProblem, timeout: 'write' }))
  expect(await reserve()).toEqual(['reserved', 'unanswered', undefined])
  expect(await reserve()).toEqual(['reserved', 'reserved', 'reserved'])
  for (const { calls } of [vi.mocked(api.createOrder).mock, vi.mocked(api.pay).mock]) {
    expect(calls).toHaveLength(4)
    expect(calls[2]).toEqual(calls[1])
  }
})
