import { expect, it } from 'vitest'
import { dayOf, endOfDay, forEachUser, grantState } from './grants'

const now = Date.parse('2026-11-20T00:00:00Z')

it.each([
  [null, false, 'active'],
  ['2026-11-28T00:00:00Z', false, 'active'],
  ['2026-11-26T00:00:00Z', false, 'ending'],
  ['2026-11-26T00:00:00Z', true, 'suspended'],
  ['2026-11-20T00:00:00Z', true, 'expired'],
])('a grant until %s, suspended %s, is %s', (until, suspended, state) => {
  expect(grantState({ until, suspended }, now)).toBe(state)
})

it('ends a grant with its last day in the operator’s zone', () => {
  const until = endOfDay('2026-11-30', 'America/New_York')
  expect(until).toBe('2026-12-01T04:59:59.000Z')
  expect(dayOf(until ?? '', 'America/New_York')).toBe('2026-11-30')
  expect(endOfDay('', 'UTC')).toBeUndefined()
})

it('goes on to the other users after a refusal, and reports it', async () => {
  const changed: string[] = []
  const change = (user: string): Promise<unknown> => (user === 'li' ? Promise.reject(new Error(user)) : Promise.resolve(changed.push(user)))
  await expect(forEachUser(['li', 'wang'], change)).rejects.toThrow('li')
  expect(changed).toEqual(['wang'])
})
