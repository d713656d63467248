// What each buyer must have been told about a booking, on the channel that they had at that time.
import { minute } from './company.mjs'
import { rideText, runOf } from './notation.mjs'
import { mobileOf } from './people.mjs'

// Nobody is told that a delay has moved by less than 15 minutes, and of the walk's delays only 15 and 25 are so close.
const untoldMinutes = { 15: [10], 25: [-10] }
const clockTime = (time) => new Date(time + 8 * 60 * minute).toISOString().slice(11, 16)
/** By kind of news: what its headline says, in English or in the company's German. */
const headlines = {
  cancelled: /cancel|has changed|no longer|only as far|change at|fällt|hat sich geändert|Kein Halt|endet in|umsteigen/i,
  refunded: /refund|credit|cancel|Erstattung|Guthaben|storniert|entwertet|fällt/i,
}
const offersCompensation = /^(You are due|Ihnen stehen)/

const phoneOf = ({ linked }, { address, owner }) => (linked.has(owner) ? mobileOf(owner) : address?.phone)

/** "email", "text" or "shop", or nothing for a buyer who cannot be reached. */
export function channelOf(world, booking) {
  if (booking.address?.email && world.connected.has('mail')) return 'email'
  if (phoneOf(world, booking) && world.connected.has('sms')) return 'text'
  return booking.owner && !booking.isGuest ? 'shop' : undefined
}

/** The bookings on a departure that get no email or text, with their phone numbers: as the dispatcher is `shown` them, and as `expected`. */
export async function findUnreachable(world, run) {
  const { bookings } = await world.call('dispatcher', 'POST', 'admin/unreachable-bookings', { departure_ids: [world.departureId(run)] })
  const shown = new Map(bookings.map(({ reference, phone }) => [reference, phone ?? null]))
  const expected = [...world.bookings.values()].filter(({ live }) => live.some((ticket) => runOf(ticket) === runOf(run)))
  return expected.map((booking) => ({
    booking, shown: shown.get(booking.view.reference), expected: ['email', 'text'].includes(channelOf(world, booking)) ? undefined : phoneOf(world, booking) ?? null,
  }))
}

const isAhead = (tally, ticket) => tally.isOnSale(ticket) && !ticket.checkedIn && !ticket.isUnseated

/** The server sends no news that a later step has outdated, and owes the news of that step instead. */
function isOutdated({ tally }, { live }, had, { kind, ticket: { id, expected } }) {
  const ticket = live.find((each) => each.id === id)
  if (!['retimed', 'cancelled'].includes(kind) || !had.some((old) => old.id === id)) return false
  return !ticket || (kind === 'retimed' && (ticket.expected !== expected || !tally.carries(ticket)))
}

/** The ids of the tickets that a ticket, or the one that has replaced it, shares a journey with. */
function journeyWith({ journeys }, { id }) {
  const own = journeys.find(({ tickets }) => tickets.some((each) => each.id === id || each.replaces.includes(id)))
  return [id, ...own?.tickets.map((each) => each.id) ?? []]
}

/** Adds to `booking.news` what a step has done: [{kind, ticket, journey, channel, since}]. `since` numbers the step's first message on each channel. */
export function recordNews(world, { disrupted }, since) {
  const { tally } = world
  for (const [booking, before] of world.touched) {
    const had = before.tickets.filter(({ status }) => status === 'TICKETED')
    const oldOf = (ticket) => had.find(({ id }) => id === ticket.id)
    const news = {
      issued: booking.live.filter((ticket) => !oldOf(ticket)),
      retimed: booking.live.filter((ticket) => isAhead(tally, ticket) && oldOf(ticket)?.expected > tally.now() && Math.abs(ticket.expected - oldOf(ticket).expected) > 15 * minute),
      cancelled: had.filter((old) => disrupted && runOf(old) === runOf(disrupted) && old.wasRunning && !tally.runs(old) && !old.checkedIn && old.expected > tally.now()),
      refunded: disrupted ? [] : had.filter((old) => booking.tickets.some(({ id, status }) => id === old.id && status === 'REFUNDED')),
    }
    const channel = channelOf(world, booking)
    booking.news = booking.news.filter((each) => !isOutdated(world, booking, had, each))
    // Whoever refunds or changes a part of a journey has seen its news.
    const givenUp = disrupted ? [] : [...news.refunded.map(({ id }) => id), ...news.issued.flatMap(({ replaces }) => replaces)]
    for (const each of booking.news) each.isAnswered ||= each.journey.some((id) => givenUp.includes(id))
    for (const [kind, [ticket]] of Object.entries(news)) {
      if (ticket) booking.news.push({ kind, ticket, journey: journeyWith(booking, ticket), channel, since: since[channel] })
    }
  }
}

const timesOf = (tally, ticket) => [0, ...untoldMinutes[tally.delay(ticket)] ?? []].map((minutes) => clockTime(tally.departs(ticket) + minutes * minute))

/** `messages` are {number, headline}. */
function unsaidIn(messages, news) {
  const unsaid = news.find(({ kind, since }) => kind in headlines && !messages.some(({ number, headline }) => number >= since && headlines[kind].test(headline)))
  return unsaid && `no message says that ${rideText(unsaid.ticket)} is ${unsaid.kind}:\n${messages.map(({ headline }) => headline).join('\n')}`
}

function wrongInEmails({ tally, stage }, booking, news) {
  const emails = stage.mailbox.to(booking.address.email).filter(({ text }) => text.includes(booking.view.reference))
  const unsaid = unsaidIn(emails.map(({ number, subject }) => ({ number, headline: subject })), news)
  if (unsaid || booking.live.length === 0) return unsaid
  if (news.some(({ kind }) => kind === 'issued') && !emails.some(({ hasPdf }) => hasPdf)) return 'no email has the tickets'
  // The offer of compensation speaks only of journeys that are over.
  const text = emails.findLast(({ subject }) => !offersCompensation.test(subject))?.text ?? ''
  const untold = booking.live.find((ticket) => isAhead(tally, ticket) && !(timesOf(tally, ticket).some((time) => text.includes(time)) && text.includes(ticket.seat ?? '')))
  return untold && `${rideText(untold)} leaves at ${timesOf(tally, untold)[0]} with seat ${untold.seat}, but the last email says:\n${text}`
}

function wrongInTexts(world, booking, news) {
  const texts = world.stage.sms.sent.flatMap(({ to, text }, number) => (to === phoneOf(world, booking) && text.includes(booking.view.reference) ? { number, headline: text } : []))
  if (!texts.some(({ headline }) => headline.includes(booking.owner && !booking.isGuest ? 'https://' : '#token='))) return 'no text leads to the booking'
  const untold = news.find(({ kind, ticket, since }) => kind === 'retimed' && !texts.some(({ number, headline }) => number >= since && headline.includes(clockTime(ticket.expected))))
  return untold ? `no text says that ${rideText(untold.ticket)} leaves at ${clockTime(untold.ticket.expected)}:\n${texts.map(({ headline }) => headline).join('\n')}` : unsaidIn(texts, news)
}

const noticeKinds = { cancelled: ['moved', 'refunded', 'not_running'], retimed: ['delayed', 'connection_missed', 'schedule_changed', 'reseated'] }

async function wrongInShop({ call }, booking, news) {
  let unsaid = news.filter(({ kind }) => kind in noticeKinds)
  for (let cursor; unsaid.length > 0 && cursor !== null;) {
    const page = await call(booking.owner, 'GET', `notices?limit=100${cursor ? `&cursor=${cursor}` : ''}`)
    unsaid = unsaid.filter(({ kind, ticket }) => !page.notices.some((notice) => notice.order_id === ticket.order && noticeKinds[kind].includes(notice.kind)))
    cursor = page.next_cursor
  }
  return unsaid.length > 0 && `no notice in the shop says that ${rideText(unsaid[0].ticket)} is ${unsaid[0].kind}`
}

/** The bookings that staff are asked to call, with their phone numbers. */
export async function readCalls({ call }) {
  const { departures } = await call('dispatcher', 'GET', 'admin/passenger-calls')
  return new Map(departures.flatMap(({ calls }) => calls).map(({ reference, phone }) => [reference, phone]))
}

/** Whoever left an address that nothing could be sent to must be on the list of calls while the ride is ahead. */
function wrongInCalls(world, booking, calls) {
  const isUnsent = ({ kind, channel, ticket }) => kind in noticeKinds && !['email', 'text'].includes(channel) && world.tally.departs(ticket) > world.tally.now()
  const hasLaterMessage = ['email', 'text'].includes(channelOf(world, booking))
  const unsent = booking.address && !hasLaterMessage && booking.news.find((news) => !news.isAnswered && isUnsent(news))
  return unsent && !calls.has(booking.view.reference) && `nobody is asked to tell them that ${rideText(unsent.ticket)} is ${unsent.kind}`
}

/** What a buyer who knows a booking only from its messages has wrong. */
export async function misbelief(world, booking, calls) {
  for (const [channel, wrongIn] of Object.entries({ email: wrongInEmails, text: wrongInTexts, shop: wrongInShop })) {
    const news = booking.news.filter((each) => each.channel === channel)
    const wrong = news.length > 0 && await wrongIn(world, booking, news)
    if (wrong) return wrong
  }
  return wrongInCalls(world, booking, calls)
}
