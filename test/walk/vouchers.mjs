// What the register must show for the vouchers that have paid for bookings.
import { sum } from './prices.mjs'

/** By the start of its code: what each voucher has got back from a booking. */
export const refundsByVoucher = (view) => new Map((view?.money.refunded_to ?? []).filter(({ method }) => method === 'voucher').map(({ voucher, amount }) => [voucher, amount.amount]))

/** [[what, found, expected]]. A void voucher's refunds go to a new one, which the walk never spends, and which a reversal empties. */
export async function voucherFigures(world) {
  const figures = []
  for (const [n, voucher] of world.vouchers) {
    const { balance, code_start: own } = await world.registered(voucher)
    const bookings = [...world.bookings.values()].filter((booking) => booking.voucher === voucher)
    const spent = sum(bookings, ({ paid, view }) => paid.voucher - (refundsByVoucher(view).get(own) ?? 0))
    const left = voucher.amount - voucher.writtenOff - spent
    // Going live refunds a test gift card that is whole.
    figures.push([`the balance of voucher ${n}`, balance.amount, voucher.isTest && world.isLive && balance.amount === 0 && left === voucher.amount ? 0 : left])
    for (const { id, view } of bookings) {
      for (const [start, amount] of [...refundsByVoucher(view)].filter(([each]) => each !== own)) {
        const { entries } = await world.call('auditor', 'POST', 'admin/voucher-searches', { text: view.reference })
        const entry = entries.find((each) => each.code_start === start)
        figures.push([`the new voucher of booking ${id}`, [entry?.balance.amount, entry?.state === 'void'], [voucher.isReversed ? 0 : amount, false]])
      }
    }
  }
  return figures
}
