import { expect, it } from 'vitest'
import { sampleBooking, sampleJourney, sampleJourneyLeg } from '@/test-samples'
import { disruptionCauses } from './causeText'

it('names an early departure as a cause', () => {
  const journey = sampleJourney({ legs: [sampleJourneyLeg({ expected_departs_at: '2026-12-31T06:00:00+08:00' })] })
  expect(disruptionCauses(sampleBooking(), journey)).toEqual([expect.stringContaining('leaves early, at 06:00')])
})
