// What the walks have exercised: which features met in one booking, and how often each exemption was needed.
import { extras, fares, promoCodes } from './company.mjs'
import { exemptions } from './exemptions.mjs'

const hasTicket = (test) => (booking) => booking.tickets.some(test)
const hasDiscount = (kind) => ({ view }) => view.orders.some(({ tickets }) => tickets.some((ticket) => ticket.discounts?.some((each) => each.kind === kind)))
const named = (prefix, names, test) => names.map((name) => [`${prefix}${name}`, test(name)])

/** By name: whether a booking has it now. Operations are features too, once they have changed a booking. */
const features = [
  ...named('sold by ', ['shop', 'counter', 'reseller', 'grpc', 'waitlist', 'watch', 'driver', 'host', '12306', 'import'], (via) => (booking) => booking.via === via),
  ...named('code ', Object.keys(promoCodes), (code) => (booking) => booking.promo === code),
  ...named('paid by ', ['balance', 'sandbox', 'stripe', 'counter', 'voucher'], (method) => (booking) => method in booking.paid),
  ...named('', Object.keys(fares), (fare) => hasTicket((ticket) => ticket.fare === fare)),
  ...named('extra ', Object.keys(extras), (code) => hasTicket((ticket) => ticket.extras.includes(code))),
  ...named('', ['child', 'companion'], (type) => hasTicket((ticket) => ticket.type === type && !ticket.lap)),
  ...named('', ['lap', 'pass'], (field) => hasTicket((ticket) => ticket[field])),
  ...named('', ['group', 'return'], hasDiscount),
  ['school', ({ billed }) => billed > 0],
  ['guest', ({ isGuest }) => isGuest],
  ['phone', ({ address }) => Boolean(address?.phone)],
  ['careless', ({ isCareless }) => isCareless],
  ['connection', ({ view }) => view.journeys.some(({ legs }) => legs.length > 1)],
]
const recordedOperations = [
  'refund', 'change', 'seat', 'extras', 'reroute', 'waive', 'adjust', 'returnFee', 'voidSale', 'kioskVoids', 'correctTender', 'reverse', 'delay', 'cancel', 'shorten',
  'import', 'editTimes', 'editRate', 'shift', 'addDeparture', 'restart', 'board', 'passRide', 'commute', 'claim',
  'drive', 'breakdown', 'boardParty', 'rename', 'addInfant',
]
const names = [...features.map(([name]) => name), ...recordedOperations]
const pairOf = (a, b) => [a, b].sort().join(' + ')
const excludeEachOther = (a, b) => ['sold by ', 'code '].some((prefix) => a.startsWith(prefix) && b.startsWith(prefix))

export class Coverage {
  /** Plain data, so that it can be sent between processes. */
  counts = { steps: {}, pairs: {}, exemptions: {} }

  #count(table, key, amount = 1) {
    this.counts[table][key] = (this.counts[table][key] ?? 0) + amount
  }

  excused(exemption) {
    this.#count('exemptions', exemption.rule ?? exemption.fault)
  }

  took({ step, refusal }, { touched }) {
    this.#count('steps', `${step.op}${refusal ? ' refused' : ''}`)
    for (const booking of touched.keys()) {
      if (booking.tickets.length === 0) continue
      const isOwn = !refusal && (step.booking ?? booking.id) === booking.id && recordedOperations.includes(step.op)
      for (const name of [...features.filter(([, has]) => has(booking)).map(([each]) => each), ...(isOwn ? [step.op] : [])]) {
        if (booking.features.has(name)) continue
        for (const other of booking.features) this.#count('pairs', pairOf(name, other))
        booking.features.add(name)
      }
    }
  }

  add(counts) {
    for (const [table, rows] of Object.entries(counts)) for (const [key, amount] of Object.entries(rows)) this.#count(table, key, amount)
  }

  toString() {
    const { steps, pairs, exemptions: used } = this.counts
    const isMissing = (a, b) => !excludeEachOther(a, b) && !pairs[pairOf(a, b)]
    const neverMet = names.map((name, i) => [name, names.slice(i + 1).filter((other) => isMissing(name, other))])
    return [
      `Steps: ${Object.entries(steps).sort().map((row) => row.join(' ')).join(', ')}`,
      'Exemptions that were needed:',
      ...exemptions.map(({ rule, fault }) => `${String(used[rule ?? fault] ?? 0).padStart(7)}  ${rule ?? `Known fault: ${fault}`}`),
      'Features that never met in one booking:',
      ...neverMet.filter(([, others]) => others.length > 0).map(([name, others]) => `  ${name}: ${others.join(', ')}`),
    ].join('\n')
  }
}
