// A control for the audit: each rule must notice damage that is planted in a copy of a clean observation.
import { audit } from './audit.mjs'

const lose = (list, acknowledged) => list.splice(list.findIndex(({ id }) => id === acknowledged[0].id), 1)
const double = (list, acknowledged) => list.push({ ...list.find(({ id }) => id === acknowledged[0].id), id: 'another' })

const DAMAGE = [
  ['orders', 'a lost order', (state) => state.orders.pop()],
  ['orders', 'a doubled order', (state) => state.orders.push({ ...state.orders[0], id: 'another' })],
  ['orders', 'a lost payment', (state) => (state.orders.find(({ status }) => status === 'TICKETED').status = 'RESERVED')],
  ['seats', 'a seat sold twice', (state) => state.orders.push({ ...state.orders.find(({ status }) => status === 'TICKETED'), id: 'another' })],
  ['money', 'a doubled charge', (state) => state.charges.push(state.charges[0])],
  ['money', 'a doubled refund', (state) => state.refunds.push(state.refunds[0])],
  ['money', 'a lost refund', (state) => state.refunds.pop()],
  ['watchJobs', 'a job that ordered twice', (state) => state.watchOrders.push({ id: 'another', tickets: [] })],
  ['tasks', 'a doubled fee', (state) => (state.agencyBalance -= 1)],
  ...['accounts', 'travellers', 'watchJobs', 'tasks', 'catalogVersions'].flatMap((kind) => [
    [kind, `one of the ${kind} lost`, (state, ledger) => lose(state[kind], ledger[kind])],
    [kind, `one of the ${kind} doubled`, (state, ledger) => double(state[kind], ledger[kind])],
  ]),
]

/** The kinds of damage that the audit misses. */
export function unnoticedDamage(ledger, cleanState) {
  return DAMAGE.filter(([rule, , plant]) => {
    const state = structuredClone({ ...cleanState, apiOrders: [] })
    plant(state, ledger)
    return audit(ledger, state)[rule].length === 0
  }).map(([, name]) => name)
}
