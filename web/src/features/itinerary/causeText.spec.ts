import { beforeEach, expect, it, vi } from 'vitest'
import { beforeSampleTrip, sampleBooking, sampleJourney, sampleJourneyLeg } from '@/test-samples'
import { disruptionCauses } from './causeText'

beforeEach(() => void vi.setSystemTime(beforeSampleTrip))

it('names an early departure as a cause', () => {
  const journey = sampleJourney({ legs: [sampleJourneyLeg({ expected_departs_at: '2026-12-31T06:00:00+08:00' })] })
  expect(disruptionCauses(sampleBooking(), journey)).toEqual([expect.stringContaining('leaves early, at 06:00')])
})

it.each([
  ['13:44', { status: 'delayed' as const }, 'is running about 2h 05m late'],
  ['13:45', { status: 'delayed' as const }, 'ran about 2h 05m late'],
  ['13:45', { expected_departs_at: '2026-12-31T06:00:00+08:00' }, 'left early, at 06:00'],
])('uses the past tense only once the train has arrived: %s, %o', (time, changes, text) => {
  vi.setSystemTime(`2026-12-31T${time}:00+08:00`)
  const journey = sampleJourney({ legs: [sampleJourneyLeg({ expected_arrives_at: '2026-12-31T13:45:00+08:00', ...changes })] })
  expect(disruptionCauses(sampleBooking(), journey)).toEqual([expect.stringContaining(text)])
})
