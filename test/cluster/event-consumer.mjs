// An independent consumer of the server's events: kcat, and a fold that follows docs/reference/events.md.
import { execFile } from 'node:child_process'
import { isDeepStrictEqual, promisify } from 'node:util'

const topics = ['orders', 'departures', 'payments', 'operations']
const kcat = async (...args) => (await promisify(execFile)('kcat', args, { maxBuffer: 2 ** 29, timeout: 300_000 })).stdout

/** Every message of the topics that exist, repeats included, each partition in its order. `options` go to kcat. */
export async function readKafkaEvents(brokers, { prefix = 'chepiao', options = [] } = {}) {
  const existing = JSON.parse(await kcat('-b', brokers, '-L', '-J', '-m', '60', ...options)).topics.map(({ topic }) => topic)
  const read = async (topic) => {
    const lines = await kcat('-b', brokers, '-C', '-e', '-q', '-m', '60', '-X', 'fetch.wait.max.ms=20', '-t', topic, '-f', '%k %s\\n', ...options)
    return lines.split('\n').filter(Boolean).map((line) => {
      const event = JSON.parse(line.slice(line.indexOf(' ') + 1))
      if (!line.startsWith(`${event.subject} `)) throw new Error(`the key is not the subject: ${line}`)
      return event
    })
  }
  const wanted = topics.map((name) => `${prefix}.${name}`).filter((name) => existing.includes(name))
  return (await Promise.all(wanted.map(read))).flat()
}

export const typeOf = (event) => event.type.replace(/^chepiao\.|\.v1$/g, '')

/** The first copy of each event, in the order given. Throws if a repeat differs, or if a key's events are out of order. */
export function withoutRepeats(events) {
  const seen = new Map()
  const latest = new Map()
  for (const event of events) {
    if (seen.has(event.id)) {
      if (!isDeepStrictEqual(seen.get(event.id), event)) throw new Error(`two different events have the id ${event.id}`)
      continue
    }
    if (event.sequence <= (latest.get(event.subject) ?? '')) throw new Error(`${event.id} arrived after a later event of ${event.subject}`)
    seen.set(event.id, event)
    latest.set(event.subject, event.sequence)
  }
  return [...seen.values()]
}

/** The events that no restore has undone. */
export function withoutUndone(events) {
  const starts = events.filter((event) => typeOf(event) === 'journal.started')
  return events.filter((event) => !starts.some((start) => Number(event.seq) >= Number(start.seq) && event.sequence < start.sequence))
}

function endTickets(order, numbers, status) {
  for (const number of numbers) order.tickets[number - 1].status = status
  if (order.tickets.every((ticket) => ticket.status)) order.status = order.tickets.some((ticket) => ticket.status === 'CHANGED') ? 'CHANGED' : 'REFUNDED'
}

const end = (status) => (order) => Object.assign(order, { status, refunded: order.status === 'PAID' ? order.total : order.refunded })
const begin = (status) => (order, data) => Object.assign(order, { status, refunded: 0, tickets: [], replaces: null, changes: {} }, data)

const effects = {
  'order.reserved': begin('RESERVED'),
  'order.waitlisted': begin('INIT'),
  'order.paid': (order) => (order.status = 'PAID'),
  'order.ticketed': (order) => (order.status = 'TICKETED'),
  'order.granted': (order, data) => Object.assign(order, data, { status: 'TICKETED' }),
  'order.cancelled': end('CANCELLED'),
  'order.expired': end('EXPIRED'),
  'order.tickets_refunded': (order, data) => {
    order.refunded += data.refunded
    endTickets(order, data.tickets, 'REFUNDED')
  },
  'order.change_started': (order, data) => (order.changes[data.new_order_id] = data.tickets),
  'order.tickets_changed': (order, data) => endTickets(order, order.changes[data.new_order_id], 'CHANGED'),
  'order.credited': (order, data) => (order.refunded += data.refunded),
  'order.tickets_updated': (order, data) => data.tickets.forEach((update) => Object.assign(order.tickets[update.number - 1], update)),
  'order.choices_added': (order, data) => order.choices.push(...data.choices),
  'order.choices_updated': (order, data) => data.choices.forEach(({ number, choice }) => (order.choices[number - 1] = choice)),
}

/** A map from order id to the order's state. Its tickets also have the codes of their stations as sold. */
export function rebuildOrders(delivered) {
  const orders = new Map()
  const events = withoutUndone(withoutRepeats(delivered)).sort((a, b) => (a.sequence < b.sequence ? -1 : 1))
  const routes = new Map(events.filter((event) => typeOf(event) === 'departure.described').map(({ subject, data }) => [subject, data.route]))
  for (const event of events) {
    const [type, data] = [typeOf(event), structuredClone(event.data)]
    if (data.route) routes.set(event.subject, data.route)
    if (!effects[type]) continue
    if (['order.reserved', 'order.waitlisted'].includes(type) === orders.has(event.subject)) throw new Error(`${type} is out of place: ${event.id}`)
    const order = orders.get(event.subject) ?? { created_at: event.time }
    orders.set(event.subject, order)
    effects[type](order, data)
    order.booking_reference ??= order.replaces ? orders.get(order.replaces.order_id)?.booking_reference : order.reference
    for (const ticket of order.tickets) {
      const stops = routes.get(ticket.departure_id)?.stops
      ticket.stations ??= [stops?.[ticket.from_stop].station.code, stops?.[ticket.to_stop].station.code]
    }
  }
  return orders
}

/** What differs between a rebuilt order and the body of GET /api/v1/orders/{id}, as lines of text. */
export function orderDifferences(order, api) {
  if (!order) return [`${api.order_id} is not in the events`]
  const ticketId = (id, number) => `${id}-${number}`
  const ticketIds = (parts) => parts.flatMap((part) => part.tickets.map((number) => ticketId(part.order_id, number))).sort()
  const pairs = {
    status: [order.status, api.status],
    reference: [order.reference, api.reference],
    booking_reference: [order.booking_reference, api.booking_reference],
    created_at: [Date.parse(order.created_at), Date.parse(api.created_at)],
    hold_expires_at: [['RESERVED', 'INIT'].includes(order.status) ? Date.parse(order.expires_at) : NaN, Date.parse(api.hold_expires_at)],
    total: [[order.total, order.currency], [api.total.amount, api.total.currency]],
    refunded: [order.refunded, api.refunded.amount],
    replaces: [
      order.replaces && [ticketIds([order.replaces, ...order.replaces.others, ...order.replaces.rebooks]), order.replaces.fee],
      api.replaces && [[...api.replaces.ticket_ids].sort(), api.replaces.fee.amount],
    ],
    choices: [
      order.choices?.map((each) => [each.departure_id, each.class, each.price, Date.parse(each.ends_at)]),
      api.waits_for?.wishes.map((each) => [each.departure_id, each.class, each.price.amount, Date.parse(each.ends_at)]),
    ],
    tickets: [
      order.tickets.map((t) => [ticketId(order.order_id, t.number), t.status ?? order.status, t.leg, t.passenger_type, t.departure_id, ...t.stations, t.class, t.place, t.coach, t.seat, t.price]),
      api.tickets.map((t) => [t.ticket_id, t.status, t.leg, t.passenger.type, t.departure_id, t.from.code, t.to.code, t.class, t.place, t.coach, t.seat, t.price.amount]),
    ],
  }
  return Object.entries(pairs)
    .filter(([, [rebuilt, answered]]) => !isDeepStrictEqual(rebuilt, answered))
    .map(([field, [rebuilt, answered]]) => `${api.order_id} ${field}: ${JSON.stringify(rebuilt)} from events, ${JSON.stringify(answered)} from the API`)
}
