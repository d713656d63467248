// The agent at the host: sales, refunds and changes as typed commands, and the PNR of a booking.
import { dateOf } from './company.mjs'
import { rideText } from './notation.mjs'
import { cents } from './prices.mjs'
import { Refusal } from './stage.mjs'
import { rideParameters, runTask } from './tasks.mjs'

/** The host's own refusals, by what the shop says instead. It has no reason for a coach that it does not list. */
const shopCodes = { continuity: 'overlapping_legs', duplicate_segment: 'overlapping_legs', no_routing: undefined }

/** Types the commands, and returns the data of the last. A refused entry is dropped, since it would time out later. */
export async function host(world, ...commands) {
  const type = (text) => world.call('agent', 'POST', 'host/sessions/WEB/commands', { text })
  const screen = await type(commands.join('^'))
  if (screen.code === 'ok') return screen.data
  await type('IG')
  throw new Refusal(screen.code in shopCodes ? shopCodes[screen.code] : screen.code, `${commands}: ${screen.text}`)
}

function hostDate(day) {
  const [, date, month, year] = new Date(dateOf(day)).toUTCString().split(' ')
  return `${date}${month}${year.slice(2)}`
}

export const hostLines = (world, { from, to, day }) => host(world, 'SI', 'IG', `AV:${from}${to}/${hostDate(day)}`).then(({ lines }) => lines, (error) => {
  if (error instanceof Refusal && !error.code) return []
  throw error
})

const segmentEntries = (rides, seats) => [
  ...rides.map(({ service, day, from, to }) => `SS:${service}/O/${hostDate(day)}/${from}${to}/${seats}`),
  ...rides.flatMap(({ fare }, i) => (fare ? `FB:${fare}/S${i + 1}` : [])),
]

const passengerEntries = (party) => party.flatMap(({ who, type, lap, extras }, i) => [
  lap ? `XN:IN/${who}O/LEE INF/P1` : `NM1${who}O/LEE`,
  `SSR FOID CR HK/PPE1000000${i}/P${i + 1}`,
  ...(type === 'adult' || lap ? [] : [`SSR PTC CR HK/${type}/P${i + 1}`]),
  ...extras.map((code) => `SSR XTRA CR HK/${code}/P${i + 1}`),
])

export async function hostOffer(world, { rides, party, promo, byTask }) {
  await host(world, 'SI', 'IG', ...segmentEntries(rides, party.filter(({ lap }) => !lap).length))
  const { total } = await host(world, ...passengerEntries(party), 'CT13800000000', `PROMO:${promo ?? ''}`, 'PAT:A')
  // The host holds no seats before the end of the entry, so that is where it may refuse.
  const { pnr, order_id: orderId } = await host(world, 'SFC:01', '@')
  async function accept() {
    await (byTask ? runTask(world, 'issue_ticket', { pnr, maxFare: total }, ['ETDZ:1']) : host(world, `RT${pnr}`, 'ETDZ:1'))
    return { order_id: orderId, agency: { pnr, paidByTasks: byTask ? cents(total) : 0 } }
  }
  return { total: cents(total), accept, paysBy: byTask ? 'counter' : 'balance' }
}

const openPnr = async (world, { pnr }) => ({ ...await host(world, 'SI', 'IG', `RT${pnr}`), tickets: (await host(world, `DETR:CN/${pnr}`)).tickets })

/** The PNR with all its tickets, or nothing once it has been deleted. */
export async function readPnr(world, booking) {
  try {
    return await openPnr(world, booking)
  } catch (error) {
    if (error.code === 'no_pnr') return undefined
    throw error
  }
}

/** Whether an agent can ask for it: the host names no seats, and gives no credit. */
export const canBeTyped = ({ kind, given, body }) => !body.as_credit && !body.legs?.some(({ seats }) => seats)
  && (kind !== 'extras' || (body.part_of_journey && given.every(({ extras }) => String(extras.filter((code) => code !== 'seat')) !== String(body.tickets[0].extras.map(({ code }) => code)))))

function afterSaleEntries(shown, { kind, given, rides, body }) {
  const segmentOf = ({ id }) => shown.journeys.find((each) => each.ticket_ids.includes(id)).segment
  const personOf = ({ who }) => shown.names.findIndex((name) => name[0] === who) + 1
  // The extras of a service that is ridden more than once are listed in the order of travel.
  const position = (ticket, code) => shown.journeys.filter(({ train, extras }) => train === ticket.service
    && extras.some((each) => each.code === code && each.passenger[0] === ticket.who)).findIndex((each) => each.ticket_ids.includes(ticket.id))
  const drop = (ticket, code) => shown.elements.filter(({ text }) => text.startsWith('SSR XTRA')
    && text.endsWith(` ${ticket.service} ${code.toUpperCase()}/P${personOf(ticket)}`))[position(ticket, code)]?.number ?? []
  const dropped = (isDropped) => {
    const numbers = given.flatMap((ticket) => ticket.extras.filter(isDropped).flatMap((code) => drop(ticket, code)))
    return numbers.length > 0 ? [`XE${numbers.join('/')}`] : []
  }
  if (kind === 'change') {
    const chosen = new Set(given.flatMap((ticket) => [`S${segmentOf(ticket)}`, `P${personOf(ticket)}`]))
    return [...dropped((code) => body.without_extras?.includes(code)), ...segmentEntries(rides, 1), `OI:${[...chosen].join('/')}`]
  }
  const wanted = body.tickets[0].extras.map(({ code }) => code)
  return [
    ...dropped((code) => code !== 'seat' && !wanted.includes(code)),
    ...given.flatMap((ticket) => wanted.filter((code) => !ticket.extras.includes(code)).map((code) => `SSR XTRA CR HK/${code}/P${personOf(ticket)}/S${segmentOf(ticket)}`)),
  ]
}

const asQuote = (data) => Object.fromEntries(Object.entries({ to_pay: 'to_pay', to_return: 'refund', fee: 'fee', lost_discount: 'lost_discount' })
  .map(([name, field]) => [name, { amount: cents(data[field] ?? 0) }]))

/** Quotes a refund, a change or other extras. `take` then carries it out, and pays for it. */
export async function quoteAtHost(world, booking, asked) {
  const shown = await openPnr(world, booking)
  if (asked.kind === 'refund') {
    const refund = `TRFD:TN/${asked.given.map(({ id }) => shown.tickets.find((each) => each.ticket_id === id).number).join('/')}`
    return { ...asQuote(await host(world, refund)), take: () => host(world, `${refund}/D`) }
  }
  const entries = afterSaleEntries(shown, asked)
  const cost = await host(world, ...entries, 'TRI')
  async function takeByTask() {
    await host(world, 'IG')
    await runTask(world, 'change_ticket', { pnr: booking.pnr, ...rideParameters(asked.rides[0]), maxFare: cost.to_pay }, [...entries, 'TRI:D'])
    booking.paidByTasks += cents(cost.to_pay)
    booking.notePayment('counter', cents(cost.to_pay))
  }
  const take = () => host(world, 'TRI:D').then(() => booking.notePayment('balance', cents(cost.to_pay)))
  return { ...asQuote(cost), take: booking.paidByTasks > 0 && asked.rides.length === 1 ? takeByTask : take }
}

const statusOf = ({ status, checkedIn }) => ({ TICKETED: checkedIn ? 'CHECKED IN' : 'OPEN FOR USE', CHANGED: 'EXCHANGED' })[status] ?? status
const sorted = (rows) => JSON.stringify(rows.map(String).sort())

/** What is wrong with the PNR of a booking that has just been read, if anything. */
export function pnrMismatch(booking, { tally }) {
  const { pnrView: shown, view, live } = booking
  if (!shown) return live.some((ticket) => ticket.day + 30 >= tally.today) && 'the PNR is gone'
  const issued = view.orders.flatMap(({ tickets }) => tickets).filter(({ status }) => ['TICKETED', 'CHANGED', 'REFUNDED'].includes(status))
  const own = (id) => booking.tickets.find((ticket) => ticket.id === id)
  const liveIn = (segment) => segment.ticket_ids.map(own).filter((ticket) => ticket.status === 'TICKETED')
  // A cancelled train has no expected time.
  const timeOf = (segment, ticket) => (segment.train_status !== 'cancelled' ? Date.parse(segment.expected_departs_at ?? segment.departs_at) : !tally.carries(ticket) && ticket.expected)
  const name = (text) => text.replace('/', ' ')
  const pairs = {
    status: [[shown.status], [live.length > 0 ? 'TICKETED' : 'REFUNDED']],
    tickets: [
      shown.tickets.map((each) => [each.ticket_id, name(each.name), each.status, each.train, each.from, each.to, cents(each.price)]),
      issued.map((each) => [each.ticket_id, each.passenger.name, statusOf(own(each.ticket_id)), each.service, each.from.code, each.to.code, each.price.amount]),
    ],
    segments: [
      shown.journeys.flatMap((segment) => liveIn(segment).map((ticket) =>
        [ticket.id, segment.train, segment.from, segment.to, ticket.lap || segment.product, timeOf(segment, ticket)])),
      live.map((ticket) => [ticket.id, ticket.service, ticket.from, ticket.to, ticket.lap || ticket.fare, ticket.expected]),
    ],
    seats: [shown.journeys.flatMap(({ seats }) => seats.filter((seat) => seat.includes('/')).map((seat) => seat.split('/')[1])), live.flatMap(({ seat }) => seat || [])],
    extras: [
      shown.journeys.flatMap(({ train, extras }) => extras.map((each) => [train, each.passenger[0], each.code])),
      live.flatMap((ticket) => ticket.extras.map((code) => [ticket.service, ticket.who, code])),
    ],
    'ticket numbers': [
      shown.tickets.map(({ ticket_id: id, number }) => [id, number]),
      shown.tickets.map(({ ticket_id: id, number }) => [id, booking.ticketNumbers?.get(id) ?? number]),
    ],
  }
  booking.ticketNumbers = new Map(shown.tickets.map(({ ticket_id: id, number }) => [id, number]))
  const [what, [found, expected] = []] = Object.entries(pairs).find(([, [a, b]]) => sorted(a) !== sorted(b)) ?? []
  return what && `${what} of ${live.map(rideText)}: ${sorted(found)}, expected ${sorted(expected)}`
}
