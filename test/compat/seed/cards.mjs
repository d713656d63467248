// Passes, gift cards, goodwill vouchers and refunds as credit.
import { leg, ticketIds } from '../lib/orders.mjs'
import { party, Shop } from './sales.mjs'

const buyCard = async (shop, card) => shop.pay(await shop.call('POST', 'card-orders', card))
const voucherOf = async (shop, order) => (await shop.call('GET', `orders/${order.order_id}/voucher`)).code

// These are sold on the first day, so by the freeze their journal rows are in the archive only.
export async function seedCards(context) {
  const { clock, secrets } = context
  const dora = new Shop(context, 'dora')
  const [holder] = party(1)
  const pass = await buyCard(dora, { product: 'two-rides', holder, first_day: clock.date() })
  secrets.pass = { holder, ...(await dora.call('GET', `orders/${pass.order_id}/pass`)) }
  await buyCard(dora, { product: 'day-pass', holder, first_day: clock.date() }) // expires unused
  secrets.vouchers = { gift_card: await voucherOf(dora, await buyCard(dora, { product: 'gift' })) }
  await dora.post(await buyCard(dora, { product: 'gift' }), 'refunds', {})
}

// Leaves one ride on the pass, 50 yuan on the gift card, 30 of goodwill and 200 of credit.
export async function seedCardUse(context) {
  const { pass, vouchers, bookings } = context.secrets
  const [dora, admin] = ['dora', 'admin'].map((user) => new Shop(context, user))
  await dora.book([leg(await dora.departure(0, 'X3'))], [{ ...pass.holder, pass_id: pass.pass_id }])

  const departure = await dora.departure(11, 'X4')
  const paidByGiftCard = await dora.hold(departure)
  await dora.post(paidByGiftCard, 'vouchers', { code: vouchers.gift_card })
  bookings.paid_by_gift_card = paidByGiftCard.booking_id

  const refunded = await dora.buy(departure)
  await dora.call('POST', `bookings/${refunded.booking_id}/refunds`, { ticket_ids: ticketIds(refunded), as_credit: true })
  vouchers.credit = await voucherOf(dora, refunded)

  for (const name of ['goodwill', 'voided']) vouchers[name] = (await admin.call('POST', 'admin/vouchers', { amount: 3000, reason: 'Broken heating' })).code
  await admin.call('POST', 'admin/voucher-voids', { code: vouchers.voided })
}
