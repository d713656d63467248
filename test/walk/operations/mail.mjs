// The operation in which buyers read their emails and text messages.
import { minute } from '../company.mjs'
import { rideText } from '../notation.mjs'
import { customers, phoneOf, until } from '../stage.mjs'

// Nobody is told that a delay has moved by less than 15 minutes, and of the walk's delays only 15 and 25 are so close.
const untoldMinutes = { 15: [10], 25: [-10] }
const clockTime = (time) => new Date(time + 8 * 60 * minute).toISOString().slice(11, 16)

/** What a buyer who knows a booking only from its emails has wrong. */
function misbelief({ tally, stage }, booking) {
  // A text message has only the news and a link.
  if (phoneOf(booking.owner)) return !stage.sms.to(phoneOf(booking.owner)).some(({ text }) => text.includes(booking.view.reference) && text.includes('#token=')) && 'no text message leads to the booking'
  const emails = stage.mailbox.about(booking)
  if (!emails.some(({ hasPdf }) => hasPdf)) return 'no email has the tickets'
  // The offer of compensation speaks only of journeys that are over.
  const { text } = emails.findLast(({ subject }) => !/^(You are due|您可领取)/.test(subject))
  return booking.live.filter((ticket) => tally.isOnSale(ticket) && !ticket.checkedIn && !ticket.isUnseated).map((ticket) => {
    const times = [0, ...untoldMinutes[tally.delay(ticket)] ?? []].map((minutes) => clockTime(tally.departs(ticket) + minutes * minute))
    const isTold = times.some((time) => text.includes(time)) && text.includes(ticket.seat ?? '')
    return !isTold && `${rideText(ticket)} leaves at ${times[0]} with seat ${ticket.seat}, but the last email says:\n${text}`
  }).find(Boolean)
}

export const mail = {
  readMail: {
    weight: 0.5,
    plan: () => ({}),
    async run(world) {
      const bookings = world.open.filter((booking) => booking.live.length > 0 && !booking.hasFailed && (booking.isGuest || customers.includes(booking.owner)))
      let misbeliefs
      // Emails follow their step by a moment, so what is still wrong after the wait is the law's to report.
      await until('the emails', () => {
        world.stage.mailbox.collect()
        misbeliefs = new Map(bookings.map((booking) => [booking, misbelief(world, booking)]).filter(([, wrong]) => wrong))
        return misbeliefs.size === 0
      }).catch((error) => {
        if (!misbeliefs?.size) throw error
      })
      await world.readAll(misbeliefs.keys())
      return { misbeliefs }
    },
  },
}
