// Kiosks that sell on account, and the ways in which a refund returns to an agency's funds.
import { execFileSync } from 'node:child_process'
import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { day, hour, removeClockFiles } from '../compat/lib/clock.mjs'
import { balanceOf, Operator, password, poll, price, scheme } from './account-operator.mjs'
import { stationCodes, Terminal } from './agency-office.mjs'
import { traveller } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { missingTexts } from './pdf-text.mjs'
import { importLine, removeFolder } from './server.mjs'

export const title = 'resellers: each reaches only its own sales, within its limit, and refunds go to whoever paid'

const contract = JSON.parse(readFileSync(new URL('../../openapi/chepiao.json', import.meta.url), 'utf8'))
const products = [['trade', 80, 'agency'], ['resident', 50, 'counter']]
  .map(([code, percent, channel]) => `[[product]]\ncode = "${code}"\nname_zh = "${code}"\npercent = ${percent}\nchannels = ["${channel}"]\n`).join('')
  + '[[product]]\ncode = "ten"\nkind = "pass"\nname_zh = "ten"\namount = 100000\nrides = 10\nvalid_days = 5\n'
  + '[[product]]\ncode = "gift"\nkind = "gift_card"\nname_zh = "gift"\namount = 5000\n'

async function ownSalesOnly(check, operator) {
  await operator.addKiosk('first', { commission_rate: 750, credit_limit: 1_000_000 })
  await operator.addKiosk('second', { commission_rate: 0, credit_limit: 1_000_000 })
  const sold = await operator.sell('first')
  const byClerk = await operator.hold('head')
  const { permissions } = (await operator.must('head', 'GET', 'admin/roles')).roles.find(({ name }) => name === 'agency_reseller')
  const routes = Object.entries(contract.paths).flatMap(([path, item]) => Object.entries(item).map(([method, { operationId: id, requestBody }]) => ({ id, method: method.toUpperCase(), path, body: requestBody && {} })))
  const ask = (kiosk, { method, path, body }, name) => operator.call(kiosk, method, path.slice('/api/v1/'.length).replace(/\{(id|reference)\}/, name).replace(/\{\w+\}/g, '1'), body)
  const ofObjects = routes.filter(({ id, path }) => permissions.includes(id) && path.includes('{'))
  const leaks = []
  for (const route of ofObjects) {
    const nothing = await ask('second', route, '0123456789abcdef0123456789abcdef')
    for (const name of [sold.order_id, sold.reference, byClerk.order_id]) {
      const { body, text } = await ask('second', route, name)
      if (body?.code !== 'unknown_order' || text !== nothing.text) leaks.push(`${route.id}: ${text}`)
    }
  }
  check(`all ${ofObjects.length} routes of the role refuse another's order as they refuse none`, ofObjects.length > 10 && leaks.length === 0, leaks.join('\n'))
  const others = routes.filter(({ id, path }) => !permissions.includes(id) && /^\/api\/v1\/admin\/(counter|orders|bookings|resellers|shifts|vouchers?)/.test(path))
  const opened = []
  for (const route of others) if ((await ask('first', route, sold.order_id)).body?.code !== 'not_allowed') opened.push(route.id)
  check('the rest of the counter is closed to it', others.length > 20 && opened.length === 0, opened.join())
  const finds = async (kiosk, q) => (await operator.must(kiosk, 'POST', 'admin/order-searches', { q })).orders.length
  const found = []
  for (const q of [sold.reference, sold.tickets[0].ticket_id, 'E10000001', '旅客']) found.push([await finds('first', q), await finds('second', q)].join(':'))
  check('a search finds only its own', found.join() === '1:0,1:0,1:0,1:0', found.join())
  const listed = async (kiosk) => (await operator.must(kiosk, 'GET', 'admin/counter/account/sales')).sales.length
  check('and so do its list and statement', (await listed('first')) === 1 && (await listed('second')) === 0 && (await operator.statement('second')).body.lines.length === 0)
  const own = await operator.sell('second')
  const mixed = await operator.call('second', 'POST', `admin/bookings/${own.order_id}/refunds`, { ticket_ids: [sold.tickets[0].ticket_id] })
  check("another's ticket cannot be named in a body", mixed.body.code === 'unknown_ticket', mixed.text)
  const staff = await operator.call('head', 'PUT', 'admin/resellers/head', { commission_rate: 0, credit_limit: 0 })
  check('staff do not become resellers', staff.body.code === 'not_allowed', staff.text)

  const quote = async (product) => {
    const sale = await operator.sale(10)
    return (await operator.call('first', 'POST', 'admin/counter/order-quotes', { ...sale, legs: [{ ...sale.legs[0], product }] })).body
  }
  check("it sells the agencies' fares, and not the counter's", (await quote('trade')).total?.amount === 16_000 && (await quote('resident')).code === 'product_not_offered')
  const { shifts } = await operator.must('head', 'GET', 'admin/shifts')
  const cash = await operator.must('head', 'GET', `admin/counter/orders/${sold.order_id}/cash`)
  check('its sales are in no drawer', shifts.length === 0 && cash.movements.length === 0, JSON.stringify([shifts, cash]))
}

async function namesakes(check, operator) {
  const add = async (path, body) => {
    const { status, body: { code, field } = {} } = await operator.agency.client.call('PUT', `/api/v1/admin/${path}`, { body, token: operator.tokens.head, headers: { 'if-none-match': '*' } })
    return status < 300 ? 'added' : `${code} ${field}`
  }
  await operator.addKiosk('ferry', { company: 'Ferry Kiosk', commission_rate: 750, credit_limit: 5000 })
  const termsOf = async (name) => (await operator.must('head', 'GET', 'admin/resellers')).resellers.filter(({ user }) => user === name)
    .map((each) => [each.company, each.commission_rate, each.credit_limit.amount]).join()
  const again = [await add('resellers/ferry', { company: 'Other', commission_rate: 0, credit_limit: 0 }), await add('resellers/ferry', { password, commission_rate: 0 })]
  check('adding a reseller again changes nothing', /^already_exists username,username_taken/.test(again) && (await termsOf('ferry')) === 'Ferry Kiosk,750,5000', again.join())

  await operator.must('head', 'POST', 'admin/agency/members', { username: 'inn', password })
  await operator.must('head', 'PUT', 'admin/agency/members/inn', { credit: '30' })
  await operator.must('head', 'PUT', 'admin/agency/members/inn/contact', { company: 'Inn' })
  const tries = []
  for (const more of [{ company: 'Other' }, { credit_limit: 0 }, {}]) tries.push(await add('resellers/inn', { commission_rate: 100, ...more }))
  check('an agency user who becomes one keeps company and credit', tries.join() === 'invalid_field company,invalid_field credit_limit,added' && (await termsOf('inn')) === 'Inn,100,3000', tries.join())

  const others = [['roles/night', { title: 'Night', permissions: [] }, 'name'], ['clients/gate', { title: 'Gate' }, 'name'],
    ['agency/offices/PEK777', { name: 'Air', kind: 'air' }, 'number'], ['agency/branches', { scope: '/east', name: 'East' }, 'scope']]
  for (const [path, body, field] of others) {
    const twice = [await add(path, body), await add(path, body)].join()
    check(`${path} is added only once`, twice === `added,already_exists ${field}`, twice)
  }
}

async function limit(check, operator) {
  await operator.addKiosk('small', { commission_rate: 1000, credit_limit: 40_000 })
  const holds = []
  for (let i = 0; i < 6; ++i) holds.push(await operator.hold('small'))
  const answers = await Promise.all(holds.flatMap((held) => [0, 1].map(() => operator.pay('small', held, `pay-${held.order_id}`))))
  const paid = new Set(answers.filter(({ status }) => status === 200).map(({ body }) => body.order_id))
  check('sales and their repeats race for the last credit, and two win', paid.size === 2 && answers.filter(({ status }) => status === 200).length === 4 && (await operator.balance('small')) === -36_000, answers.map(({ status }) => status).join())
  const unpaid = holds.find(({ order_id: id }) => !paid.has(id))
  const { body, text } = await operator.pay('small', unpaid)
  check('the next is refused with the amounts', body.code === 'insufficient_balance' && body.available.amount === 4000 && body.missing.amount === 14_000 && /140/.test(body.detail) && /140/.test(body.detail_zh), text)
  const [first, second] = paid
  await operator.must('small', 'POST', `admin/counter/orders/${first}/void`, {})
  check('a void gives back the price and takes back the commission', (await operator.balance('small')) === -18_000)
  const reused = await operator.pay('small', unpaid, `pay-${first}`)
  check('a payment that the engine refuses costs nothing', reused.body.code === 'idempotency_key_reused' && (await operator.balance('small')) === -18_000, reused.text)
  await operator.must('head', 'PUT', 'admin/resellers/small', { commission_rate: 2000, credit_limit: 40_000, active: false })
  check('a suspended kiosk sells nothing', (await operator.pay('small', unpaid)).body.code === 'reseller_suspended')
  const { order: refunded } = await operator.must('small', 'POST', `admin/bookings/${second}/refunds`, { ticket_ids: [holds.find(({ order_id: id }) => id === second).tickets[0].ticket_id] })
  check('but refunds, at the rate of the sale', (await operator.balance('small')) === -0.9 * (price - refunded.refunded.amount), JSON.stringify(refunded.refunded))
}

/** The two states that a crash between the journals can leave, made from copies of the data. */
async function crashes(check, operator) {
  const { data } = operator.server
  const reopenLastCharge = () => execFileSync('sqlite3', [join(data, 'agency.db'), 'UPDATE sale_postings SET state = 0 WHERE number = (SELECT max(number) FROM sale_postings)'])
  await operator.addKiosk('unlucky', { commission_rate: 1000, credit_limit: 20_000 })
  const held = await operator.hold('unlucky')
  const before = `${data}-before`
  await operator.restart(() => cpSync(data, before, { recursive: true }))
  await operator.pay('unlucky', held, 'once')
  await operator.restart(() => {
    for (const name of ['agency', 'agency.db']) {
      removeFolder(join(before, name))
      cpSync(join(data, name), join(before, name), { recursive: true })
    }
    removeFolder(data)
    // A crash leaves the original, which this file would show to be a copy.
    cpSync(before, data, { recursive: true, filter: (path) => !path.endsWith('/offsite.position') })
    reopenLastCharge()
  })
  check('a charge whose order was not paid is given back', (await operator.balance('unlucky')) === 0)
  const again = await operator.pay('unlucky', held, 'once')
  await operator.restart(reopenLastCharge)
  const repeat = await operator.pay('unlucky', held, 'once')
  check('and one whose order was paid stays, once', again.body.status === 'TICKETED' && repeat.status === 200 && (await operator.balance('unlucky')) === -18_000, again.text + repeat.text)
}

async function disruption(check, operator) {
  const sold = await operator.sell('first', 12)
  const before = await operator.balance('first')
  await operator.must('head', 'POST', `admin/departures/${await operator.departure(12)}/cancel`, {})
  const listed = await poll(async () => (await operator.must('first', 'GET', 'admin/counter/account/sales')).sales, ([latest]) => latest.disrupted)
  check('a cancelled train flags that sale', listed.map(({ disrupted }) => disrupted).join() === 'true,false', JSON.stringify(listed))
  const notice = await poll(async () => (await operator.must('first', 'GET', 'agency/notices')).notices.find(({ title_en: text }) => text.includes(sold.reference)))
  check("and is in the kiosk's inbox", Boolean(notice))
  await operator.call('first', 'POST', `admin/bookings/${sold.order_id}/refunds`, { ticket_ids: [sold.tickets[0].ticket_id] })
  check('its refund reverses the sale', (await operator.balance('first')) === before + 18_500)
  const { sales } = await operator.must('first', 'GET', 'admin/counter/account/sales')
  check('and is listed as what the passenger collects', sales.map(({ refunded }) => refunded.amount).join() === `${price},0`, JSON.stringify(sales))
}

async function ownAndStaffRefunds(check, operator) {
  await operator.addKiosk('told', { commission_rate: 0, credit_limit: 1_000_000 })
  const [voided, own, byStaff, last] = [await operator.sell('told'), await operator.sell('told'), await operator.sell('told'), await operator.sell('told', 7)]
  await operator.must('told', 'POST', `admin/counter/orders/${voided.order_id}/void`, {})
  for (const [user, { order_id: id, tickets }] of [['told', own], ['head', byStaff]]) await operator.must(user, 'POST', `admin/bookings/${id}/refunds`, { ticket_ids: [tickets[0].ticket_id] })
  await operator.must('head', 'POST', `admin/departures/${await operator.departure(7)}/cancel`, {})
  const { notices } = await poll(() => operator.must('told', 'GET', 'agency/notices'), (inbox) => inbox.notices.some(({ title_en: title }) => title.includes(last.reference)))
  check("a kiosk hears of the operator's refund, and not of its own refund or void", notices.length === 2 && notices[1].title_en.includes(byStaff.reference) && notices[1].text_en.includes('was credited to the agency account'), JSON.stringify(notices))
}

async function revokedRole(check, operator) {
  await operator.addKiosk('leaving', { commission_rate: 0, credit_limit: 0 })
  const { order_id: id } = await operator.hold('head')
  const read = async () => (await operator.call('leaving', 'GET', `admin/orders/${id}`)).body.code
  const codes = new Set([await read()])
  const { grants } = await operator.must('head', 'GET', 'admin/grants')
  const { grant_id: grant } = grants.find(({ username, role }) => username === 'leaving' && role === 'agency_reseller')
  let isRevoked = false
  const readers = Array.from({ length: 4 }, async () => {
    while (!isRevoked) codes.add(await read())
  })
  await operator.must('head', 'DELETE', `admin/grants/${grant}`).finally(() => (isRevoked = true))
  await Promise.all(readers)
  codes.add(await read())
  check("another's order stays closed while the role is revoked", [...codes].join() === 'unknown_order,not_allowed', [...codes].join())
}

/** `payers` are [user, order, what a refund of 100 gives them]. */
async function liveRefunds(check, operator, payers) {
  for (const [user, { order_id: id, tickets }, share] of payers) {
    const before = await operator.funds(user)
    const paid = (await operator.must('head', 'GET', `admin/orders/${id}/timeline`)).entries.find(({ kind }) => kind === 'paid')
    const [line] = (await operator.must('head', 'GET', `admin/bookings/${id}`)).money.history
    check(`the timeline shows which payment came from ${user}'s funds`, paid.method === 'balance' && Math.abs(Date.parse(paid.at) - Date.parse(line.at)) < 1000, JSON.stringify([paid, line]))
    const credit = { ticket_ids: [tickets[0].ticket_id], as_credit: true }
    const refused = [await operator.call('head', 'POST', `admin/bookings/${id}/refunds`, credit), await operator.call('head', 'POST', `admin/orders/${id}/refunds`, { ...credit, reason: 'other' })]
    if (user === 'publisher') refused.push(await operator.call('buyer', 'POST', `bookings/${id}/refunds`, credit))
    check(`what ${user} paid is not refunded as credit`, refused.every(({ body }) => body.code === 'credit_not_available'), refused.map(({ text }) => text).join())
    await operator.must('head', 'POST', `admin/orders/${id}/refunds`, { reason: 'other', amount: 10_000 })
    await operator.must('head', 'POST', `admin/counter/orders/${id}/fee-returns`, { reason: 'other', amount: 2000 })
    const paidOut = await operator.must('head', 'POST', `admin/counter/orders/${id}/payouts`, {})
    // One that the server has just credited is answered as a repeat. The balance shows where it went.
    const due = (await operator.must('head', 'GET', 'admin/payouts')).payouts.filter(({ order_id: of }) => of === id)
    const byHand = await Promise.all(due.map(({ payout_id: payout }) => operator.call('head', 'POST', `admin/payouts/${payout}/settle`, { reference: 'bank' })))
    check('nor paid out at a counter or by hand', paidOut.cash_paid_out.amount === 0 && byHand.every(({ status, body }) => status === 204 || body.code === 'paid_from_agency_funds'), byHand.map(({ text }) => text).join())
    check('a refund by staff and a returned fee reach the payer', (await operator.funds(user)) === before + 120 * share)
  }
}

async function pastRefunds(check, operator, payers) {
  for (const [user, { order_id: id }, share, refundedBefore] of payers) {
    const before = await operator.funds(user)
    const credit = await operator.call('head', 'POST', `admin/orders/${id}/refunds`, { reason: 'other', as_credit: true })
    const voucher = await operator.call('head', 'POST', 'admin/vouchers', { amount: 100, reason: 'Fees', fees_of: refundedBefore.order_id })
    check(`weeks later, what ${user} paid becomes no voucher`, [credit, voucher].every(({ body }) => body.code === 'credit_not_available'), credit.text + voucher.text)
    const { due } = await operator.must('head', 'GET', `admin/bookings/${id}/compensation`)
    await operator.must('head', 'PUT', `admin/bookings/${id}/compensation`, { due: due.amount })
    await operator.must('head', 'POST', `admin/counter/orders/${refundedBefore.order_id}/fee-returns`, { reason: 'other', amount: 4000 })
    const cash = await operator.must('head', 'GET', `admin/counter/orders/${id}/cash`)
    check('compensation and fees reach the payer, and no cash is due', due.amount === 10_000 && cash.due.amount === 0 && (await operator.funds(user)) === before + 140 * share, JSON.stringify([due, cash]))
  }
}

async function handOvers(check, operator) {
  await operator.addKiosk('pier', { commission_rate: 1000, credit_limit: 1_000_000, company: 'Pier Kiosk' })
  const [sold, own, voided] = [await operator.sell('pier'), await operator.sell('pier'), await operator.sell('pier')]
  const path = `admin/counter/orders/${sold.order_id}`
  const printed = async (texts) => missingTexts((await operator.call('pier', 'GET', `${path}/tickets.pdf?lang=en&scope=booking&tendered=25000`)).bytes, texts).join()
  check('a kiosk prints a receipt with its name', (await printed(['Paid: Pier Kiosk', 'Sold by Pier Kiosk', 'Cash tendered', '50.00'])) === '')
  const refund = await operator.must('pier', 'POST', `admin/bookings/${own.order_id}/refunds`, { ticket_ids: [own.tickets[0].ticket_id] })
  const undone = await operator.must('pier', 'POST', `admin/counter/orders/${voided.order_id}/void`, {})
  check('its own refund and void are handed over at once', refund.cash_paid_out.amount === refund.order.refunded.amount && undone.cash_paid_out.amount === price, JSON.stringify([refund, undone]))

  await operator.must('head', 'POST', `admin/orders/${sold.order_id}/refunds`, { reason: 'other', amount: 15_000 })
  const owed = async () => [await operator.must('pier', 'GET', 'admin/counter/account'), (await operator.must('head', 'GET', 'admin/resellers')).resellers.find(({ user }) => user === 'pier')]
    .map(({ refunds_owed: total, owed_refunds: list }) => [total.amount, ...list.map(({ reference }) => reference)].join(' ')).join()
  check("the operator's refund is owed, as both see", (await owed()) === `15000 ${sold.reference},15000 ${sold.reference}`, await owed())
  const dues = async (user) => operator.must(user, 'GET', `${path}/cash`).then(({ due, reseller }) => [due, reseller.owed, ...reseller.hand_overs.map(({ amount }) => amount)].map(({ amount }) => amount).join())
  check('at the kiosk, and not at the counter', (await dues('pier')) === '15000,15000' && (await dues('head')) === '0,15000' && (await printed(['Still to be refunded'])) === '')
  const balance = await operator.balance('pier')
  const payOut = async (key) => (await operator.must('pier', 'POST', `${path}/payouts`, {}, key)).cash_paid_out.amount
  const paid = await Promise.all(['a', 'b', 'c'].map(payOut))
  check('one of three requests hands it over', [...paid].sort().join() === '0,0,15000' && (await owed()) === '0,0' && (await operator.balance('pier')) === balance, paid.join())
  await operator.restart(() => {})
  check('the record lasts, and is on the receipt', (await dues('head')) === '0,0,15000' && (await printed(['Refunded: Pier Kiosk', 'Still to be refunded'])) === 'Still to be refunded')
  await operator.must('head', 'POST', `${path}/fee-returns`, { reason: 'other', amount: 2000 })
  check('a repeat gets its amount again, and leaves a later refund owed', (await payOut('abc'[paid.indexOf(15_000)])) === 15_000 && (await dues('pier')) === '2000,2000,15000')
}

async function orderOfLegs(check, operator) {
  const sale = await operator.sale(10)
  const legs = [{ ...sale.legs[0], to: stationCodes(2) }, { ...sale.legs[0], from: stationCodes(2), departure_id: await operator.departure(9) }]
  const codes = []
  for (const user of ['head', 'first']) for (const path of ['order-quotes', 'orders']) codes.push((await operator.call(user, 'POST', `admin/counter/${path}`, { ...sale, legs })).body.code)
  check('a kiosk cannot sell a connection that leaves before its feeder, as the counter cannot', codes.every((code) => code === 'connection_broken'), codes.join())
}

async function passes(check, operator) {
  await operator.addKiosk('cards', { commission_rate: 1000, credit_limit: 1_000_000 })
  const holder = traveller(++operator.travellers)
  const orderCard = (body) => operator.call('cards', 'POST', 'admin/counter/card-orders', body)
  const refused = [await orderCard({ card: { product: 'gift' } }), await orderCard({ card: { product: 'ten', holder }, username: 'buyer' })]
  check("it sells no gift card, and nothing to a customer's account", refused.map(({ body }) => body.code).join() === 'product_not_offered,not_allowed', refused.map(({ text }) => text).join())
  const sell = async (who) => (await operator.pay('cards', (await orderCard({ card: { product: 'ten', holder: who } })).body)).body
  const [used, unused] = [await sell(holder), await sell(traveller(++operator.travellers))]
  check('a pass is charged less commission', used.status === 'TICKETED' && (await operator.balance('cards')) === -180_000, JSON.stringify(used))
  const ride = await operator.must('cards', 'POST', 'admin/counter/orders', { ...(await operator.sale(3)), passengers: [{ ...holder, pass_id: used.order_id }] })
  check('its rides cost nothing more', (await operator.pay('cards', ride)).body.status === 'TICKETED' && (await operator.balance('cards')) === -180_000)
  const refund = await operator.must('cards', 'POST', `admin/counter/orders/${unused.order_id}/refunds`, {})
  const back = refund.cash_paid_out.amount
  check('and its refund is handed over and credited', back > 0 && back === refund.order.refunded.amount && (await operator.balance('cards')) === -180_000 + 0.9 * back, JSON.stringify(refund))
}

async function vouchers(check, operator) {
  const terms = { commission_rate: 1000, credit_limit: 1_000_000 }
  await operator.addKiosk('taker', terms)
  const issue = async (amount) => (await operator.must('head', 'POST', 'admin/vouchers', { amount, reason: 'Goodwill' })).code
  const redeem = async ({ order_id: id }, code) => (await operator.call('taker', 'POST', `admin/counter/orders/${id}/vouchers`, { code })).body
  const [small, large] = [await issue(5000), await issue(2 * price)]
  const partly = (await operator.pay('taker', await redeem(await operator.hold('taker'), small))).body
  const wholly = await redeem(await operator.hold('taker'), large)
  const { sales } = await operator.must('taker', 'GET', 'admin/counter/account/sales')
  check('what a voucher pays is not charged and earns nothing', wholly.status === 'TICKETED' && sales.map(({ paid, commission }) => `${paid.amount}:${commission.amount}`).join() === '0:0,15000:1500' && (await operator.balance('taker')) === -13_500, JSON.stringify(sales))
  const undone = await operator.must('taker', 'POST', `admin/counter/orders/${partly.order_id}/void`, {})
  const held = await operator.hold('taker')
  check('each part goes back to who paid it', undone.cash_paid_out.amount === 15_000 && (await operator.balance('taker')) === 0 && (await redeem(held, small)).due?.amount === 15_000)
  await operator.must('head', 'PUT', 'admin/resellers/taker', { ...terms, active: false })
  check('a suspended kiosk takes no voucher', (await redeem(held, large)).code === 'reseller_suspended')
}

async function emails(check, operator, inbox) {
  const email = 'passenger@example.org'
  const { body: sold } = await operator.pay('pier', await operator.must('pier', 'POST', 'admin/counter/orders', { ...(await operator.sale(5)), email, language: 'en' }))
  await inbox.email(email, 1)
  await operator.must('head', 'POST', `admin/departures/${await operator.departure(5)}/cancel`, { move_to: [await operator.departure(6)] })
  const { text } = await inbox.email(email, 2)
  check("the email of a move sends a kiosk's customer to the kiosk for a refund", text.includes('from Pier Kiosk') && !text.includes('ticket office'), text)
  const { journeys, money } = await operator.must('pier', 'GET', `admin/bookings/${sold.order_id}`)
  await operator.must('head', 'POST', `admin/bookings/${sold.order_id}/refunds`, { ticket_ids: journeys[0].legs[0].ticket_ids })
  const due = async () => (await operator.must('head', 'GET', `admin/bookings/${sold.order_id}`)).money.due_at_counter.amount
  const dues = [await due(), await operator.balance('pier').then(due)]
  await operator.must('pier', 'POST', `admin/counter/orders/${sold.order_id}/payouts`, {})
  check('the booking shows a refund as due until it is handed over', [...dues, await due()].join() === `${price},${price},0`, dues.join())
  const refund = await inbox.email(email, 3)
  check('its email holds before and after that', !refund.text.includes('Please collect'), refund.text)
  check('the email of the refund and the booking name the kiosk', refund.text.includes('from Pier Kiosk') && !refund.text.includes('Agency account') && money.reseller?.name === 'Pier Kiosk', refund.text)
}

async function accounting(check, operator) {
  const closed = async (query) => (await operator.must('head', 'GET', `admin/closed-days${query}`)).days
  const [plain, split] = [await closed(''), await closed('?agency_funds=true')]
  const amounts = (days, name) => days.map(({ books }) => books.find(({ account }) => account === name)).map((line) => `${line?.balance.amount}/${line?.change.amount}`).join()
  check('the accounts show sales on account apart from cash', split.length > 1 && amounts(split, 'agency_funds') === amounts(plain, 'counter') && amounts(split, 'counter') === split.map(() => '0/0').join(), JSON.stringify(split))
}

async function receivables(check, operator) {
  await operator.must('head', 'POST', 'admin/agency/members/publisher/funds', { kind: 'correction', amount: '-0.0049', remark: 'Rounding' })
  await operator.must('head', 'POST', 'admin/agency/members/publisher/funds', { kind: 'deduction', amount: '-0.0049', remark: 'Rounding' })
  const postings = await operator.postings()
  const { members } = await operator.must('head', 'GET', 'admin/agency/members')
  const owed = Math.round(-100 * members.reduce((sum, { balance, held }) => sum + Number(balance) + Number(held), 0))
  const roles = ['receivables', 'commission', 'service_fees', 'adjustments'].map((role) => balanceOf(postings, role))
  check("receivables are minus the accounts' balances, also with fractions of a cent", roles[0] === owed && roles[1] > 0 && roles[2] < 0 && roles[3] === -1, `${owed} ${roles}`)
}

/** Returns the sale that keeps the kiosk from being deleted. */
async function openSale(check, operator) {
  await operator.addKiosk('closing', { commission_rate: 0, credit_limit: 0, company: 'Closing Kiosk' })
  await operator.must('head', 'POST', 'admin/agency/members/closing/funds', { kind: 'recharge', amount: '200', remark: 'Deposit' })
  const sold = await operator.sell('closing', 1)
  const { reseller } = await operator.must('head', 'GET', `admin/counter/orders/${sold.order_id}/cash`)
  check('staff see who sold a booking', reseller?.name === 'Closing Kiosk' && reseller.order_ids.join() === sold.order_id, JSON.stringify(reseller))
  const deleted = await operator.call('head', 'DELETE', 'admin/agency/members/closing')
  check('a kiosk with a live ticket is not deleted', deleted.body?.code === 'reseller_has_sales', deleted.text)

  const types = contract.components.schemas.NewAgencyMember.properties.types.items.enum
  await operator.must('head', 'POST', 'admin/agency/members', { username: 'shop', password, types })
  await operator.must('head', 'PUT', 'admin/resellers/shop', { commission_rate: 0, credit_limit: price })
  const mistake = await operator.sell('shop')
  const { grants } = await operator.must('head', 'GET', 'admin/grants')
  await operator.must('head', 'DELETE', `admin/grants/${grants.find(({ username }) => username === 'shop').grant_id}`)
  const erased = await operator.call('shop', 'POST', 'me/erasure', { username: 'shop', password, forfeit: true })
  check('nor can it erase its account', erased.body?.code === 'reseller_has_sales', erased.text)
  await operator.must('head', 'POST', `admin/orders/${mistake.order_id}/refunds`, { reason: 'other' })
  await operator.funds('shop')
  const owing = await operator.call('head', 'DELETE', 'admin/agency/members/shop')
  check('nor is one that owes a passenger a refund', owing.body?.code === 'reseller_has_sales', owing.text)
  await operator.must('head', 'PUT', 'admin/resellers/shop', { commission_rate: 0, credit_limit: 0, active: false })
  await operator.must('shop', 'POST', `admin/counter/orders/${mistake.order_id}/payouts`, {})
  const refunded = await operator.call('head', 'DELETE', 'admin/agency/members/shop')
  check('one whose sales are all refunded and handed over is deleted', refunded.status === 204, refunded.text)
  return sold
}

async function deletedPayer(check, operator, { order_id: id }) {
  await operator.must('head', 'DELETE', 'admin/agency/members/closing')
  await operator.must('head', 'POST', `admin/orders/${id}/refunds`, { reason: 'other' })
  const payouts = async () => {
    await operator.must('head', 'GET', 'admin/resellers')
    return (await operator.must('head', 'GET', 'admin/payouts')).payouts.filter(({ order_id: of }) => of === id)
  }
  const due = await payouts()
  check("a later refund of a deleted kiosk's sale stays due", due.length === 1 && due[0].total.amount === price, JSON.stringify(due))
  const settled = await operator.call('head', 'POST', `admin/payouts/${due[0]?.payout_id}/settle`, { reference: 'bank' })
  check('until it is paid by hand', settled.status === 204 && (await payouts()).length === 0, settled.text)
}

async function refundsAndStatements(check, operator) {
  await operator.addKiosk('harbour', { commission_rate: 750, credit_limit: 1_000_000, company: 'Harbour Kiosk' })
  await operator.must('head', 'POST', 'admin/agency/members/harbour/funds', { kind: 'recharge', amount: '500', remark: '=Deposit' })
  await operator.must('head', 'PUT', 'admin/compensation/scheme', scheme)
  const agent = new Terminal(operator.folder, await operator.agency.newTerminal('A1'), operator.server.port)
  const { env } = process
  process.env = operator.clock.environment()
  agent.start()
  process.env = env
  let byTask
  try {
    await agent.works()
    byTask = [await operator.ticketByTask(1), await operator.ticketByTask(1)]
  } finally {
    await agent.stop('SIGKILL')
    removeClockFiles(agent.process.pid)
  }
  const byKiosk = [await operator.sell('harbour', 1), await operator.sell('harbour', 1)]
  await operator.must('head', 'POST', 'admin/shifts', { opening_float: 100_000 })
  await liveRefunds(check, operator, [['publisher', byTask[0], 100], ['harbour', byKiosk[0], 92.5]])

  const late = await operator.departure(1)
  await operator.restart(() => operator.clock.advance(day + 12 * hour))
  await operator.must('head', 'POST', `admin/departures/${late}/delay`, { minutes: 90 })
  // Excused for now, so that the compensation falls due only weeks later.
  await operator.must('head', 'PUT', `admin/departures/${late}/cause`, { cause: 'weather' })
  const month = operator.clock.date().slice(0, 7)
  // A departure closes at the first start, and its orders leave the engine some days after that.
  for (const days of [15, 15]) {
    await operator.restart(() => operator.clock.advance(days * day))
    await operator.statement('harbour')
  }
  const inMemory = await poll(() => operator.server.metric('orders_in_memory'), (count) => count === 0)
  check('a month later the orders have left the engine', inMemory === 0, inMemory)
  const closed = await operator.statement('harbour', `?month=${month}`)
  const totals = ({ body }) => ['opening', 'sales', 'refunds', 'commission', 'payments', 'closing'].map((name) => body[name].amount).join()
  check('a statement adds up', closed.body.final && totals(closed) === '0,-40000,12000,2100,50000,24100', closed.text)
  await operator.must('head', 'PUT', `admin/departures/${late}/cause`, { cause: 'technical' })
  await pastRefunds(check, operator, [['publisher', byTask[1], 100, byTask[0]], ['harbour', byKiosk[1], 92.5, byKiosk[0]]])
  const { funds } = await operator.must('head', 'GET', 'admin/agency/funds?kind=fare_refund&user=publisher')
  check('late credits name their PNRs', funds.length > 2 && funds.every(({ remark }) => /^[A-Z0-9]{6}$/.test(remark)), JSON.stringify(funds))
  const next = await operator.statement('harbour')
  check('later refunds are in the next month', (await operator.statement('harbour', `?month=${month}`)).text === closed.text && totals(next) === '24100,0,14000,-1050,0,37050', next.text)
  const file = (format) => operator.call('head', 'GET', `admin/resellers/harbour/statement?month=${month}&format=${format}&lang=en`)
  const [csv, pdf, xlsx] = [await file('csv'), await file('pdf'), await file('xlsx')]
  check('its files have the same figures', /Closing balance,,,241\.00/.test(csv.text) && csv.text.includes("'=Deposit") && xlsx.text.startsWith('PK')
    && missingTexts(pdf.bytes, ['Harbour Kiosk', month, '241.00', byKiosk[0].reference]).length === 0, csv.text)
  check('a month must be one', (await operator.statement('harbour', '?month=2027-13')).body.field === 'month')
  const { days } = await operator.must('head', 'GET', `admin/cash-reconciliation?from=${month}-01&until=${operator.clock.date()}`)
  check('none of it is cash outside shifts', days.length > 0 && days.every(({ outside_shifts: outside }) => outside.amount === 0), JSON.stringify(days))
}

export async function drill(check) {
  const inbox = await new Inbox().start()
  const operator = new Operator(inbox)
  operator.server.settings.push('--clock-gap-days', '0')
  importLine(operator.folder, { seats: 100, code: stationCodes, files: { 'products.toml': products } })
  await operator.start()
  try {
    await operator.agency.open({ buyerBalance: 0 })
    await ownSalesOnly(check, operator)
    await limit(check, operator)
    await disruption(check, operator)
    await ownAndStaffRefunds(check, operator)
    await revokedRole(check, operator)
    await handOvers(check, operator)
    await orderOfLegs(check, operator)
    await passes(check, operator)
    await vouchers(check, operator)
    await emails(check, operator, inbox)
    const lastSale = await openSale(check, operator)
    await refundsAndStatements(check, operator)
    await accounting(check, operator)
    await deletedPayer(check, operator, lastSale)
    await receivables(check, operator)
    await namesakes(check, operator)
    if (!operator.server.database) await crashes(check, operator)
    await operator.stop()
    const { clean, out } = operator.server.verify()
    check('the journals verify', clean, out)
  } finally {
    await operator.stop()
    removeFolder(operator.folder)
  }
}
