// Compares the ledger with what was observed after every request had been answered.
import { isDeepStrictEqual } from 'node:util'
import { AGENCY_FUNDS, STATIONS, TASK_FEE } from './fixture.mjs'

const shown = JSON.stringify

function groupBy(items, keyOf) {
  const groups = new Map()
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item])
  return groups
}

// Each request has a name of its own, and must have made exactly the thing whose id was acknowledged.
function lostOrDoubled(acknowledged, found) {
  const byName = groupBy(found, ({ name }) => name)
  return acknowledged.flatMap(({ id, name }) => {
    const ids = (byName.get(name) ?? []).map((each) => each.id)
    return isDeepStrictEqual(ids, [id]) ? [] : [`${name} was acknowledged as ${id}, and is now ${shown(ids)}`]
  })
}

function orders(ledger, state) {
  const found = new Map(state.orders.map((order) => [order.id, order]))
  return [
    ...[...ledger.orders.values()].filter((order) => !isDeepStrictEqual(order, found.get(order.id)))
      .map((order) => `${shown(order)} is now ${shown(found.get(order.id) ?? 'missing')}`),
    ...state.orders.filter(({ id }) => !ledger.orders.has(id)).map((order) => `nobody was told of ${shown(order)}`),
  ]
}

// Acknowledged orders count even if the cluster has lost them: their buyers will still come to the train.
function seats(ledger, state) {
  const all = new Map([...ledger.orders.values(), ...state.orders, ...state.watchOrders].map((order) => [order.id, order]))
  const owners = new Map()
  const findings = []
  for (const { id, tickets } of all.values()) {
    for (const { departure, seat, from, to } of tickets.filter(({ status }) => ['RESERVED', 'PAID', 'TICKETED'].includes(status))) {
      for (const station of STATIONS.slice(STATIONS.indexOf(from), STATIONS.indexOf(to))) {
        const place = `${departure} ${seat} from ${station}`
        if (owners.has(place)) findings.push(`${place} belongs to ${owners.get(place)} and ${id}`)
        owners.set(place, id)
      }
    }
  }
  return findings
}

function money(ledger, state) {
  const [charges, refunds] = [state.charges, state.refunds].map((list) => groupBy(list, ({ payment }) => payment))
  const amounts = (movements = []) => movements.map(({ amount }) => amount)
  const known = new Set(ledger.payments.map(({ id }) => id))
  return [
    ...ledger.payments.flatMap(({ id, order }) => {
      const { total, refunded } = ledger.orders.get(order)
      const due = { charged: [total], refunded: refunded > 0 ? [refunded] : [] }
      const moved = { charged: amounts(charges.get(id)), refunded: amounts(refunds.get(id)) }
      return isDeepStrictEqual(due, moved) ? [] : [`order ${order}: due ${shown(due)}, at the provider ${shown(moved)}`]
    }),
    ...[...charges.keys()].filter((id) => !known.has(id)).map((id) => `payment ${id} belongs to no order`),
  ]
}

function watchJobs(ledger, state) {
  const ordered = new Set(state.watchJobs.map(({ order }) => order))
  const existing = new Set(state.watchOrders.map(({ id }) => id))
  return [
    ...lostOrDoubled(ledger.watchJobs, state.watchJobs),
    ...state.watchJobs.filter(({ isDue, order }) => isDue !== existing.has(order)).map((job) => `${job.name} has the order ${job.order}`),
    ...[...existing].filter((id) => !ordered.has(id)).map((id) => `order ${id} belongs to no watch job`),
  ]
}

function tasks(ledger, state) {
  const done = new Set(state.tasks.filter(({ isDone }) => isDone).map(({ id }) => id))
  const balance = AGENCY_FUNDS - done.size * TASK_FEE
  return [
    ...lostOrDoubled(ledger.tasks, state.tasks),
    ...[...ledger.taskResults].filter((id) => !done.has(id)).map((id) => `the result of task ${id} is lost`),
    ...state.tasks.filter(({ isDone, feePaid }) => feePaid !== (isDone ? TASK_FEE : 0)).map((task) => `wrong fee: ${shown(task)}`),
    ...(state.agencyBalance === balance ? [] : [`the agency's balance is ${state.agencyBalance}, not ${balance}`]),
  ]
}

function catalogVersions(ledger, state) {
  const last = ledger.catalogVersions.at(-1)?.id ?? state.catalogInForce
  return [
    ...lostOrDoubled(ledger.catalogVersions, state.catalogVersions),
    ...(state.catalogInForce === last ? [] : [`version ${state.catalogInForce} is in force, not ${last}`]),
  ]
}

export const RULES = {
  orders: { title: 'every order is as acknowledged, and there is no other', find: orders },
  seats: { title: 'no seat is sold twice', find: seats },
  money: { title: 'each payment and refund moved once at the provider', find: money },
  accounts: {
    title: 'no account or session is lost or doubled',
    find: (ledger, state) => [...lostOrDoubled(ledger.accounts, state.accounts), ...state.lostSessions.map((name) => `${name} is signed out`)],
  },
  travellers: { title: 'no traveller is lost or doubled', find: (ledger, state) => lostOrDoubled(ledger.travellers, state.travellers) },
  watchJobs: { title: 'no watch job is lost or doubled, and each due one ordered once', find: watchJobs },
  tasks: { title: 'no agency task, result or fee is lost or doubled', find: tasks },
  catalogVersions: { title: 'no catalog version is lost or doubled', find: catalogVersions },
}

/** The findings for each rule. */
export function audit(ledger, state) {
  return Object.fromEntries(Object.entries(RULES).map(([name, { find }]) => [name, find(ledger, state)]))
}
