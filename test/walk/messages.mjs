// What each buyer must have been told about a booking, on the channel that they had at that time.
import { minute } from './company.mjs'
import { rideText, runOf } from './notation.mjs'

// Nobody is told that a delay has moved by less than 15 minutes, and of the walk's delays only 15 and 25 are so close.
const untoldMinutes = { 15: [10], 25: [-10] }
const clockTime = (time) => new Date(time + 8 * 60 * minute).toISOString().slice(11, 16)
const saysCancelled = /cancel|has changed|no longer|only as far|change at|停运|取消|有变动|不再停靠|只能到|换乘/i
const offersCompensation = /^(You are due|您可领取)/

/** "email", "text" or "shop", or nothing for a buyer who cannot be reached. */
export function channelOf({ connected }, { address = {}, owner, isGuest }) {
  if (address.email && connected.has('mail')) return 'email'
  if (address.phone && connected.has('sms')) return 'text'
  return owner && !isGuest ? 'shop' : undefined
}

const isAhead = (tally, ticket) => tally.isOnSale(ticket) && !ticket.checkedIn && !ticket.isUnseated

/** Adds to `booking.news` what a step has done: [{kind, ticket, channel, since}]. `since` numbers the step's first message on each channel. */
export function recordNews(world, { disrupted }, since) {
  const { tally } = world
  for (const [booking, before] of world.touched) {
    // The agent has notices of its own.
    if (booking.pnr) continue
    const had = before.tickets.filter(({ status }) => status === 'TICKETED')
    const oldOf = (ticket) => had.find(({ id }) => id === ticket.id)
    const news = {
      issued: booking.live.filter((ticket) => !oldOf(ticket)),
      retimed: booking.live.filter((ticket) => isAhead(tally, ticket) && oldOf(ticket)?.expected > tally.now() && Math.abs(ticket.expected - oldOf(ticket).expected) > 15 * minute),
      cancelled: had.filter((old) => disrupted && runOf(old) === runOf(disrupted) && old.wasRunning && !tally.runs(old) && !old.checkedIn && old.expected > tally.now()),
    }
    const channel = channelOf(world, booking)
    for (const [kind, [ticket]] of Object.entries(news)) if (ticket) booking.news.push({ kind, ticket, channel, since: since[channel] })
  }
}

const timesOf = (tally, ticket) => [0, ...untoldMinutes[tally.delay(ticket)] ?? []].map((minutes) => clockTime(tally.departs(ticket) + minutes * minute))

function wrongInEmails({ tally, stage }, booking, news) {
  const emails = stage.mailbox.to(booking.address.email).filter(({ text }) => text.includes(booking.view.reference))
  const unsaid = news.find(({ kind, since }) => kind === 'cancelled' && !emails.some(({ number, subject }) => number >= since && saysCancelled.test(subject)))
  if (unsaid) return `no email says that ${rideText(unsaid.ticket)} is cancelled`
  if (booking.live.length === 0) return undefined
  if (news.some(({ kind }) => kind === 'issued') && !emails.some(({ hasPdf }) => hasPdf)) return 'no email has the tickets'
  // The offer of compensation speaks only of journeys that are over.
  const text = emails.findLast(({ subject }) => !offersCompensation.test(subject))?.text ?? ''
  const untold = booking.live.find((ticket) => isAhead(tally, ticket) && !(timesOf(tally, ticket).some((time) => text.includes(time)) && text.includes(ticket.seat ?? '')))
  return untold && `${rideText(untold)} leaves at ${timesOf(tally, untold)[0]} with seat ${untold.seat}, but the last email says:\n${text}`
}

function wrongInTexts({ stage }, booking, news) {
  const texts = stage.sms.sent.map((message, number) => ({ ...message, number })).filter(({ to, text }) => to === booking.address.phone && text.includes(booking.view.reference))
  const unsaid = news.find(({ kind, since }) => kind === 'cancelled' && !texts.some(({ number, text }) => number >= since && saysCancelled.test(text)))
  if (unsaid) return `no text says that ${rideText(unsaid.ticket)} is cancelled`
  return !texts.some(({ text }) => text.includes('#token=')) && 'no text leads to the booking'
}

const noticeKinds = { cancelled: ['moved', 'refunded', 'not_running'], retimed: ['delayed', 'schedule_changed', 'reseated'] }

async function wrongInShop({ call }, booking, news) {
  let unsaid = news.filter(({ kind }) => kind in noticeKinds)
  for (let cursor; unsaid.length > 0 && cursor !== null;) {
    const page = await call(booking.owner, 'GET', `notices?limit=100${cursor ? `&cursor=${cursor}` : ''}`)
    unsaid = unsaid.filter(({ kind, ticket }) => !page.notices.some((notice) => notice.order_id === ticket.order && noticeKinds[kind].includes(notice.kind)))
    cursor = page.next_cursor
  }
  return unsaid.length > 0 && `no notice in the shop says that ${rideText(unsaid[0].ticket)} is ${unsaid[0].kind}`
}

/** What a buyer who knows a booking only from its messages has wrong. */
export async function misbelief(world, booking) {
  for (const [channel, wrongIn] of Object.entries({ email: wrongInEmails, text: wrongInTexts, shop: wrongInShop })) {
    const news = booking.news.filter((each) => each.channel === channel)
    const wrong = news.length > 0 && await wrongIn(world, booking, news)
    if (wrong) return wrong
  }
  return undefined
}
