import { expect, it } from 'vitest'
import { stepsOf, type SetupFacts } from './steps'

const member = { user: 'li', status: 'active' as const, offices: ['PEK001'], balance: '10.0000', credit: '0.0000' }
const ready: SetupFacts = {
  offices: [{ office: 'PEK001', open: true }],
  members: [member],
  prices: [{ price_id: '2', charged: 'on_success' }],
  terminals: [{ terminal_id: '1', office: 'PEK001', online: true }],
  hasTask: true,
  hasCallback: true,
}
const missing = (changes: Partial<SetupFacts>, scope = '/') => stepsOf({ ...ready, ...changes }, 'root', scope).filter(({ isDone }) => !isDone).map(({ name }) => name)

it('misses nothing in a working agency', () => expect(missing({})).toEqual([]))

it('does not count a user who is waiting or has no office', () => {
  expect(missing({ members: [{ ...member, status: 'waiting' }, { ...member, offices: [] }] })).toEqual(['user', 'funds'])
})

it('does not count a terminal that no user can reach', () => {
  expect(missing({ terminals: [{ terminal_id: '2', office: 'CAN001', online: true }] })).toEqual(['terminal', 'online'])
})

it('needs no money with credit or free tasks', () => {
  const broke = { ...member, balance: '0.0000' }
  expect(missing({ members: [broke] })).toEqual(['funds'])
  expect(missing({ members: [{ ...broke, credit: '50.0000' }] })).toEqual([])
  expect(missing({ members: [broke], prices: [{ price_id: '2', charged: 'free' }] })).toEqual([])
})

it('does not count the free price that a server starts with', () => {
  expect(missing({ prices: [{ price_id: '1', charged: 'free' }] })).toEqual(['price'])
})

it('asks no price of an admin who inherits them', () => expect(missing({ prices: [] }, '/north')).toEqual([]))
