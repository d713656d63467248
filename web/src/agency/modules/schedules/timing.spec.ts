import { expect, it } from 'vitest'
import { timesOf, timingOf } from './timing'

const zone = 'Asia/Shanghai'

it('shows stored times in the form and writes them back unchanged', () => {
  const repeats = { '30 8 * * *': 'daily', '5 18 * * 1-5': 'weekdays', '0 * * * *': 'hourly', '*/10 6-9 1 * *': 'cron', '2027-01-05T00:30:00Z': 'once' }
  for (const [times, repeat] of Object.entries(repeats)) {
    expect(timingOf(times, zone).repeat).toBe(repeat)
    expect(timesOf(timingOf(times, zone), zone)).toBe(times)
  }
})

it("shows an instant on the clock of the schedule's zone", () => {
  expect(timingOf('2027-01-05T00:30:00Z', zone).at).toBe('2027-01-05T08:30')
})
