// Orders with a promo code, and a guest's order for a passenger without a document.
import { day } from '../lib/clock.mjs'
import { leg } from '../lib/orders.mjs'
import { party, Shop } from './sales.mjs'

export async function seedPromoCodes(context) {
  const { clock, secrets } = context
  const [carol, admin] = ['carol', 'admin'].map((user) => new Shop(context, user))
  secrets.promo_code = 'SPRING-10'
  await admin.call('POST', 'admin/promo-codes', {
    code: secrets.promo_code, percent_off: 10, minimum_total: 1000, max_uses: 100, max_uses_per_account: 1,
    valid_from: clock.timestamp(-day), valid_until: clock.timestamp(30 * day), first_travel_date: clock.date(), last_travel_date: clock.date(30),
  })
  await admin.call('POST', 'admin/promo-codes', { code: 'WITHDRAWN', amount_off: 500 })
  await admin.call('POST', 'admin/promo-codes/WITHDRAWN/disable')
  await carol.pay(await carol.call('POST', 'orders', { legs: [leg(await carol.departure(4, 'X3'))], passengers: party(2), promo_code: secrets.promo_code }))
}

export async function seedGuestOrder(context) {
  const { server, tokens, secrets, mail } = context
  const email = 'guest@example.org'
  tokens.guest = (await server.call(undefined, 'POST', 'guest-sessions', { email, language: 'en' })).token
  const guest = new Shop(context, 'guest')
  secrets.guest_order = (await guest.pay(await guest.hold(await guest.departure(4, 'X3'), [{ name: 'Guest Example', type: 'adult' }]))).order_id
  tokens.guest_link = (await mail.email(email, 1)).token
}
