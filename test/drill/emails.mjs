// Buyers read each kind of email, follow its link, and do what it promises at the price that it names.
import { execFileSync } from 'node:child_process'
import { day } from './client.mjs'
import { color, EmailShop, logo, trains } from './email-shop.mjs'
import { tripUpdate } from './realtime-feed.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'emails: enough to travel on, and every promise is kept, in both languages'

const fileOf = (email, type) => email.files[`${email.booking.reference}.${type}`]
const ticketsIn = (email) => execFileSync('pdftotext', ['-', '-'], { input: fileOf(email, 'pdf'), encoding: 'utf8' })
const calendarIn = (email) => String(fileOf(email, 'ics')).replaceAll('\r\n ', '')
const eventIds = (email) => calendarIn(email).match(/^UID:\S+/gm).sort()
const cancelledInFeed = (id, days) => tripUpdate({ id, date: day(days), relationship: 3 })

// The first amount in the row with this label, in fen: 0 if it has none, and undefined without such a row.
function amountIn({ text }, label) {
  const row = new RegExp(`^  ${label}[:：].*`, 'm').exec(text)?.[0]
  return row && Number(/¥([\d,]+\.\d\d)/.exec(row)?.[1].replace(/\D/g, '') ?? 0)
}

async function takeRefund(shop, email, expected, offer = 'refund') {
  const promised = amountIn(email, offer === 'refund' ? shop.pick('Refund', '退票') : shop.pick('Cancel the trip', '不再出行'))
  await email.call('POST', '/refunds', { ticket_ids: email.booking.journeys[0].remedies[offer].ticket_ids })
  const { refunded, fees } = (await email.call('GET', '')).money
  shop.same(`the ${offer} of "${email.subject}" is paid as promised`, [promised, refunded.amount - email.booking.money.refunded.amount, fees.amount], [expected, expected, 0])
}

// Returns the confirmation.
async function takeNewRoute(shop, buyer, email, expected) {
  const { alternatives } = await email.call('GET', `/journeys/${email.booking.journeys[0].journey_id}/alternatives`)
  await buyer.pay(await email.call('POST', '/changes', alternatives[0].change))
  const confirmation = await buyer.read()
  const paid = confirmation.booking.money.paid.amount - email.booking.money.paid.amount
  shop.same(`the new route of "${email.subject}" costs what it says`, [amountIn(email, shop.pick('New route', '改乘')), paid], [expected, expected])
  return confirmation
}

async function purchaseAndRefund(shop) {
  const buyer = await shop.guest('family')
  await shop.must('POST', 'admin/promo-codes', { code: 'HILLS', percent_off: 10 })
  await shop.must('PATCH', 'admin/catalog/settings', { values: { name: 'Hill & Dale' } })
  const sale = await buyer.buy(await shop.route(2, 'K1', 'K11', 'K20'), { passengers: [buyer.adult, buyer.child], promo_code: 'HILLS' })
  const { reference, orders: [{ order_id, tickets }] } = sale.booking
  shop.says("a confirmation has the operator's new name, the itinerary and the amounts", sale, 'Hill & Dale', order_id, '10:20', '小满', ...tickets.map(({ seat }) => seat), shop.pick('2 h 5 min', '2小时5分钟'), shop.pick('Child', '儿童'), '¥1,170.00', '-¥117.00', '¥1,053.00')
  shop.check('and the colour and logo', sale.html.includes(color) && sale.files['logo.png'].equals(logo))
  shop.check('and the tickets and calendar file', ['小满', 'K20', reference].every((each) => ticketsIn(sale).includes(each)) && calendarIn(sale).includes(`${shop.pick('Booking ref.', '预订号')} ${reference}`))

  await sale.call('POST', '/refunds', { ticket_ids: [tickets.at(-1).ticket_id] })
  const refund = await buyer.read()
  const { refunded, fees } = refund.booking.money
  shop.says('a partial refund names its ticket', refund, `${shop.pick('no longer valid', '车票失效')}\n  小满`)
  shop.same('and its amounts', [amountIn(refund, shop.pick('Refund', '退款')), amountIn(refund, shop.pick('Refund fee', '退票费')), fees.amount > 0], [refunded.amount, fees.amount, true])
  shop.same('calendar events keep their ids', eventIds(refund), eventIds(sale))

  await shop.must('POST', 'guest-links', { reference, email: buyer.address }, null)
  shop.same('a lost link opens the booking', (await buyer.read()).booking.reference, reference)
}

async function change(shop) {
  const buyer = await shop.guest('change')
  const [outward] = await shop.route(2, 'K3')
  const [later, back] = await shop.route(3, 'K1', 'K20')
  const sale = await buyer.buy([{ ...outward, class: 'first' }, back])
  const order = await sale.call('POST', '/changes', { ticket_ids: sale.booking.journeys[0].legs[0].ticket_ids, legs: [later] })
  const email = await buyer.read()
  shop.same('a change has its fee and refund', [amountIn(email, shop.pick('Change fee', '改签费')), amountIn(email, shop.pick('Refund', '退款')), order.replaces.fee.amount > 0], [order.replaces.fee.amount, order.refunded.amount, true])
  shop.says('and the first reference, the void ticket and the return', email, sale.booking.reference, 'K3', shop.pick('Replaced', '原车票失效'), 'K20')
  shop.same('its link reaches the return', email.booking.journeys.map(({ legs }) => legs[0].service), ['K1', 'K20'])
  await shop.must('POST', `admin/orders/${order.order_id}/confirmations`)
  for (const each of [email, await buyer.read()]) shop.same('the valid tickets of both orders are attached', ['K1', 'K3', 'K20'].filter((train) => new RegExp(`\\b${train}\\b`).test(ticketsIn(each))), ['K1', 'K20'])
}

async function delays(shop) {
  const [onward, home, direct] = [await shop.guest('missed'), await shop.guest('home'), await shop.guest('late')]
  const legs = await shop.route(4, 'K1', 'K11', 'K20')
  await Promise.all([onward.buy(legs), home.buy(legs), direct.buy([legs[0]])])
  await shop.announce(legs[0], 'delay', { minutes: 35 })
  const rerouted = await takeNewRoute(shop, onward, await onward.read(), 0)
  shop.check('its confirmation has the tickets, and asks for no second choice', ticketsIn(rerouted).includes('K13') && amountIn(rerouted, shop.pick('New route', '改乘')) === undefined)
  await takeRefund(shop, await home.read(), 78_000, 'refund_with_return')
  const short = await direct.read()
  shop.check('a short delay has the expected time, and promises nothing', short.text.includes('07:35') && !short.text.includes(shop.pick('without a fee', '不收手续费')), short.text)
  for (const platform of ['2', '5']) await shop.announce(legs[0], 'platform', { station: 'HAR', platform })
  shop.says('a platform change has the platform', await direct.read(), shop.pick('Platform 5', '5 站台'))
  await shop.announce(legs[0], 'delay', { minutes: 130 })
  await takeRefund(shop, await direct.read(), 30_000)
}

async function cancellations(shop) {
  const [onward, cash, moved] = [await shop.guest('cancelled'), shop.walkIn('cash'), await shop.guest('moved')]
  const legs = await shop.route(5, 'K1', 'K11')
  await onward.buy(legs)
  const sold = await shop.must('POST', 'admin/counter/orders', { legs, passengers: [cash.adult], email: cash.address, language: shop.language })
  await shop.must('POST', `admin/orders/${sold.order_id}/payments`, { method: 'counter' })
  shop.check('a counter buyer gets the tickets', ticketsIn(await cash.read()).includes(sold.reference))
  await shop.announce(legs[0], 'cancel')
  const email = await onward.read()
  shop.says('a cancellation has its refund, and the train that is left', email, shop.pick('Your refund is ¥300.00', '退款金额为 ¥300.00'), shop.pick('no longer reach K11', '赶不上 K11'))
  await takeNewRoute(shop, onward, email, 30_000)
  const notice = await cash.read()
  await takeRefund(shop, notice, 9000)
  for (const each of [notice, await cash.read()]) shop.says('cash is collected', each, shop.pick('ask at our ticket office', '到售票窗口办理'))

  const [mistyped, corrected, [ride]] = [await shop.guest('mistyped'), shop.walkIn('corrected'), await shop.route(11, 'K3')]
  const { booking } = await mistyped.buy([ride])
  await shop.announce(ride, 'cancel')
  await mistyped.read()
  await shop.must('PUT', `admin/orders/${booking.booking_id}/email`, { email: corrected.address })
  const { subject } = await corrected.read()
  shop.check('a corrected address learns of a cancellation', subject.includes(shop.pick('Cancelled', '停运')), subject)

  const [first, second, replacement] = await shop.route(6, 'K1', 'K13', 'K3')
  await moved.buy([first, second])
  await shop.announce(first, 'cancel', { move_to: [replacement.departure_id] })
  const move = await moved.read()
  shop.same('a move costs nothing, and has the new ticket', [amountIn(move, shop.pick('Extra paid', '补付')), move.booking.money.paid.amount, /\bK3\b/.test(ticketsIn(move))], [undefined, 39_000, true])
}

async function waitlist(shop) {
  const [holder, buyer] = [await shop.guest('holder'), await shop.member('waitlist')]
  const [full] = await shop.route(7, 'K9')
  const join = async () => buyer.pay(await buyer.call('POST', 'waitlist', { wishes: [full], passengers: [buyer.adult] }))
  await holder.buy([full])
  await join()
  shop.feed.entities = [cancelledInFeed('K9', 7)]
  shop.same('a train that a feed cancels can be refunded', amountIn(await holder.read(), shop.pick('Refund', '退票')), 30_000)
  const stopped = await buyer.read()
  shop.says('its waitlist hears of it', stopped, 'K9', shop.pick('whole deposit', '全部预付款'))
  shop.feed.entities = []
  shop.says('and that it runs again', await buyer.read(), shop.pick('running after all', '已恢复运行'))
  shop.same('the whole deposit comes back', (await buyer.call('POST', `orders/${stopped.booking.booking_id}/cancel`, {})).refunded.amount, 30_000)
  await join()
  await takeRefund(shop, await holder.read(), 30_000)
  const granted = await buyer.read()
  shop.check('a waitlist grant has the ticket, and an account gets no token', ticketsIn(granted).includes('K9') && !granted.token)
}

async function watchJobs(shop) {
  const buyer = await shop.member('watcher')
  const watch = (days, train, more) => buyer.call('POST', 'watch-jobs', { dates: [day(days)], ways: [{ from: 'HAR', to: 'MIL' }], services: [train], classes: ['second'], passengers: [buyer.adult], ...more })
  await watch(8, 'K3', { only_tell: true })
  const { url } = await buyer.read()
  shop.check('the link of a seat alert finds the train', (await shop.get(url.pathname.slice(1) + url.search)).journeys.some(({ legs }) => legs[0].service === 'K3' && legs[0].departs_at.startsWith(day(8))), url.href)
  const pay = async (email) => {
    shop.says('a watch job says what to pay', email, shop.pick('pay ¥300.00 by', '前支付 ¥300.00'))
    await buyer.pay(email.booking.orders[0])
    shop.same('and that is charged', (await email.call('GET', '')).money.paid.amount, 30_000)
  }
  await watch(8, 'K1')
  await pay(await buyer.read())
  await buyer.read()
  const [full] = await shop.route(9, 'K9')
  await (await shop.guest('first')).buy([full])
  await watch(9, 'K9', { waitlist: true })
  await pay(await buyer.read())
  await shop.announce(full, 'cancel')
  const emails = [await buyer.read(), await buyer.read()]
  const ended = emails.find(({ booking }) => booking)
  shop.says('a job without a train stops', emails.find((each) => each !== ended), shop.pick('stopped your watch job', '已停止'))
  shop.says('a cancelled train ends its waitlist', ended, shop.pick('its train is cancelled', '车次已停运'), shop.pick('Your refund is ¥300.00', '退款金额为 ¥300.00'))
  shop.same('with the deposit back', ended.booking.money.refunded.amount, 30_000)
}

async function newTimetable(shop) {
  const buyer = await shop.guest('retimed')
  await buyer.buy(await shop.route(10, 'K1', 'K11'))
  const watcher = await shop.member('stopped')
  await watcher.call('POST', 'watch-jobs', { dates: [day(10)], ways: [{ from: 'PEA', to: 'HAR' }], services: ['K29'], classes: ['second'], passengers: [watcher.adult, watcher.child] })
  shop.publish({ ...trains, K1: trains.K1.slice(0, 3).concat('09:45'), K29: ['MIL', '21:00', 'PEA', '22:00'] })
  shop.same('a watch job that loses its train links to the list of jobs', (await watcher.read()).url.pathname, '/watch')
  const email = await buyer.read()
  shop.says('a new timetable has both times, and the connection that it breaks', email, '09:05', '09:45', shop.pick('no longer reach K11', '赶不上 K11'))
  await takeRefund(shop, email, 39_000)
}

async function inLanguage(check, folder, language) {
  const shop = await EmailShop.open(check, folder, language)
  try {
    for (const story of [purchaseAndRefund, change, delays, cancellations, waitlist, watchJobs, newTimetable]) await story(shop)
  } finally {
    await shop.stop()
    shop.feed.stop()
  }
}

export async function drill(check) {
  const folder = newFolder('emails')
  await Promise.all(['en', 'zh'].map((language) => inLanguage(check, folder, language)))
  removeFolder(folder)
}
