// The owner of a PNR hears of each disruption once: in the queue, the inbox, an email and a callback.
import { join } from 'node:path'
import { Clock, day } from '../compat/lib/clock.mjs'
import { query } from '../compat/lib/sqlite.mjs'
import { agencySettings, office, stationCodes, Terminal } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { DisruptedAgency, own, until } from './disrupted-agency.mjs'
import { Inbox } from './guest-mail.mjs'
import { onPostgres } from './postgres.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency disruptions: queue, inbox, email and callback, once each across kills'

const admin = '/api/v1/admin/agency'
const password = 'drill-password-1'
const events = (disruptions) => disruptions.map(({ details }) => details.event).reverse().join()

async function addUser(agency, username, more = {}) {
  await agency.told('POST', `${admin}/members`, { username, password, offices: [office], ...more })
  return (await agency.told('POST', '/api/v1/sessions', { username, password })).token
}

async function restart({ agency, clock }, meanwhile = () => {}) {
  await agency.server.kill()
  meanwhile()
  agency.server.env = clock.environment()
  await agency.server.start()
}

async function delayThenMove(check, { agency, callbacks, clock }) {
  const date = clock.date(3)
  const [pnr, { X1, X2 }] = [await agency.ticket(date), await agency.departures(date)]
  const taskKey = await agency.newKey('hmac')
  await agency.told('PUT', `${own}/keys/${taskKey.key_id}`, { callback_url: callbacks.urlFor('tasks', taskKey) }, agency.user)
  await agency.dispatch(X1, 'delay', { minutes: 10 })
  check('QS finds a delay without QT', (await agency.host('QS:SC')).text.includes('TRAIN DELAYED'))
  const delayed = await agency.latest(pnr, 'delayed')
  check('a delay names the PNR, the train, the date and the new time', delayed.title_en === `PNR ${pnr}, X1 on ${date}: delayed by 10 min` && delayed.text_en.includes('expected 10:12 to 11:30'), JSON.stringify(delayed))

  await agency.subscribe(callbacks)
  await agency.dispatch(X1, 'cancel', { move_to: [X2] })
  const { said, isSigned, isForged } = await until('the callback', () => callbacks.heard[0])
  check("the callback is signed, and has both trains; a key's default address got none", isSigned && !isForged && callbacks.heard.length === 1 && said.pnr === pnr && said.event === 'moved'
    && said.affected[0].train === 'X1' && said.legs[0].train === 'X2' && said.bookingStatus === 'ticketed', JSON.stringify(callbacks.heard))
  const [moved, older] = await agency.inbox()
  check('the inbox has the new train', moved.pnr === pnr && moved.title_zh === `PNR ${pnr}：${date} X1 停运，已改乘其他车次` && moved.text_zh.includes(`X2 ${date}`), JSON.stringify(moved))
  check('the delay is marked as superseded', older.superseded && !moved.superseded)

  await agency.dispatch(X2, 'cancel')
  const refunded = await agency.latest(pnr, 'refunded')
  check('the replacement is followed too', refunded.details.amount === '200.00' && refunded.details.bookingStatus === 'ended' && refunded.title_en.includes('X2'), JSON.stringify(refunded))
  check('the queue has each once', (await agency.host('QT')).data.queues.SC === 3)
  const listed = async (about) => (await agency.told('GET', `${own}/callbacks${about}`, undefined, agency.user)).callbacks.map(({ reference }) => reference).join()
  check('the list of callbacks has them only on request', await listed('') === '' && await listed('?about=disruptions') === `${pnr},${pnr}`)
}

async function subscription(check, { agency, callbacks, clock }) {
  const stranger = await addUser(agency, 'stranger')
  const { key_id: keyId, url } = await agency.told('GET', `${own}/disruption-callback`, undefined, agency.user)
  const refused = async (token, body) => (await agency.client.call('PUT', `${own}/disruption-callback`, { token, body })).body.field
  check("another user's key cannot sign", await refused(stranger, { key_id: keyId, url }) === 'key_id' && await refused(agency.staff, { key_id: keyId, url }) === 'key_id')
  check('the address is checked', await refused(agency.user, { key_id: keyId, url: 'not an address' }) === 'url')

  const date = clock.date(4)
  const [pnr, { X1 }] = [await agency.hold(date), await agency.departures(date)]
  await agency.told('DELETE', `${own}/disruption-callback`, undefined, agency.user)
  await agency.dispatch(X1, 'delay', { minutes: 20 })
  await agency.latest(pnr, 'delayed')
  await agency.subscribe(callbacks, 'raw')
  await agency.dispatch(X1, 'cancel')
  await until('the callback', () => callbacks.heard.some(({ said }) => said.event === 'hold_ended'))
  const heard = callbacks.heard.filter(({ said }) => said.pnr === pnr)
  check('nothing is sent without a subscription', heard.length === 1 && heard[0].isSigned)
  check("a colleague hears nothing of another's PNR", (await agency.disruptions('', stranger)).length === 0 && (await agency.inbox(stranger)).length === 0)
}

async function owners(check, { agency, clock, mail }) {
  const address = 'carl@example.net'
  const carl = await addUser(agency, 'carl', { email: address })
  await agency.told('POST', '/api/v1/me/email', {}, carl)
  await agency.told('POST', '/api/v1/email-confirmations', { token: /#([\w-]+)/.exec((await mail.email(address, 1)).text)[1] }, carl)
  await agency.told('PUT', `${own}/notice-preferences`, { kinds: [{ kind: 'disruption', page: true, email: true }] }, carl)
  const date = clock.date(5)
  const [pnr, { X1 }] = [await agency.ticket(date), await agency.departures(date)]
  const other = await agency.ticket(date)
  for (const each of [pnr, other]) await agency.told('PUT', `${admin}/offices/${office}/pnrs/${each}`, { owner: 'carl' })
  for (const platform of ['6', '7']) await agency.dispatch(X1, 'platform', { station: 'AAA', platform })
  const email = await until('the email', () => mail.emailsTo(address).find(({ subject }) => subject.includes('PNR')))
  check('the new owner is emailed of both PNRs', email.text.match(/7 站台/g).length >= 2 && email.text.includes('/agency/disruptions') && [pnr, other].every((each) => `${email.subject} ${email.text}`.includes(each)), `${email.subject}: ${email.text}`)
  check('the former owner is told nothing', (await agency.disruptions(pnr)).length === 0)

  await agency.told('DELETE', `${admin}/offices/${office}/users/carl`)
  await agency.dispatch(X1, 'cancel')
  await agency.latest(pnr, 'refunded', agency.staff)
  check('the administrator hears in place of an owner who has left', events(await agency.disruptions(pnr, carl)) === 'platform_changed')
}

async function byStaff(check, scene) {
  const { agency, callbacks, clock } = scene
  const date = clock.date(8)
  const pnr = await agency.ticket(date, ['LI/NA', 'LI/BO'])
  const [{ order_id: order, tickets }] = await agency.orders()
  const queued = async () => (await agency.host('QT')).data.queues.RE ?? 0
  const before = await queued()
  const counter = `/api/v1/admin/counter/orders/${order}`
  const correct = () => agency.told('PUT', `/api/v1/admin/orders/${order}/passenger-name`, { ticket_id: tickets[1].ticket_id, name: 'LI/BAO' })
  await correct()
  await correct()
  const refund = () => agency.client.call('POST', `${counter}/refunds`, { body: { ticket_ids: [tickets[0].ticket_id] }, token: agency.staff, key: 'repeated-refund' })
  const returned = (await refund()).body.order.refunded.amount
  await restart(scene)
  await refund()
  const change = await agency.told('POST', `${counter}/changes`, { departure_id: (await agency.departures(date)).X2, from: 'AAA', to: 'EEE', class: 'second' })
  if (change.order.status !== 'TICKETED') await agency.told('POST', `/api/v1/admin/orders/${change.order.order_id}/payments`, { method: 'counter' })
  await agency.latest(pnr, 'changed_by_staff')
  const all = await agency.disruptions(pnr)
  check('steps at the counter are announced once each, across a kill', events(all) === 'name_corrected,refunded_by_staff,changed_by_staff' && await queued() === before + 3, JSON.stringify(all))
  check('with the amount, and what is booked now', all[1].details.amount === (returned / 100).toFixed(2) && all[0].details.legs[0].train === 'X2' && all[0].text_en.includes('Before: X1'), JSON.stringify(all))
  const firstLines = (rows) => rows.map(({ text_en: text }) => text.split('\n')[0]).join()
  check('and with the passenger, by number and by name', all.map(({ details }) => details.passengers).join() === '2,1,2' && firstLines(all) === 'For: LI/BAO,For: LI NA,For: LI/BAO'
    && firstLines((await agency.inbox()).slice(0, 3)) === firstLines(all), `${all.map(({ details }) => details.passengers)} ${firstLines(all)} ${firstLines(await agency.inbox())}`)
  const [number] = all[1].details.ticketNos
  const lookedUp = [await agency.host(`DETR:TN/${number}`), await agency.host(`DETR:TN/${all[0].details.ticketNos[0]}`)]
  check('and by a ticket number that DETR finds', /LI.NA[^]*REFUNDED/.test(lookedUp[0].text) && lookedUp[1].text.includes('EXCHANGED') && all[1].text_en.includes(number), JSON.stringify(lookedUp))
  const line = await agency.host(`QS:RE${'^QN'.repeat(before + 1)}`)
  check('the queue has the amount and the ticket', line.data.why === 'REFUNDED BY STAFF' && line.data.detail === `CNY ${all[1].details.amount}  TN ${number}` && line.text.includes(line.data.detail), line.text)
  await agency.host('IG')
  await until('the callbacks', () => new Set(callbacks.heard.filter(({ said }) => said.pnr === pnr).map(({ id }) => id)).size === 3)
  check('where a refund went is signed', callbacks.heard.some(({ said, isSigned }) => said.pnr === pnr && said.refundedTo?.agency === all[1].details.amount && isSigned))
}

async function ownStepsAndFees(check, { agency, clock }) {
  const pnr = await agency.ticket(clock.date(2), ['LI/NA', 'LI/BO'])
  const [{ order_id: order, tickets }] = await agency.orders()
  await agency.host(`RT${pnr}^XEP1^@`)
  await agency.told('POST', `/api/v1/admin/counter/orders/${order}/fee-returns`, { reason: 'other', amount: 500 })
  const fee = await agency.latest(pnr, 'fee_returned')
  check("a returned fee is announced, and the agent's own refund is not", fee.details.amount === '5.00' && fee.details.passengers.join() === '1' && events(await agency.disruptions(pnr)) === 'fee_returned', JSON.stringify(await agency.disruptions(pnr)))
  await agency.told('POST', `/api/v1/admin/orders/${order}/refunds`, { ticket_ids: [tickets[1].ticket_id], reason: 'other' })
  const waived = await agency.latest(pnr, 'refunded_by_staff')
  check('a refund without a fee names its passenger', waived.details.passengers.join() === '2' && waived.details.amount === '200.00', JSON.stringify(waived))

  const held = await agency.hold(clock.date(9))
  await agency.told('POST', `/api/v1/admin/orders/${(await agency.orders())[0].order_id}/payments`, { method: 'counter' })
  check('a held PNR that the counter tickets is announced', (await agency.latest(held, 'paid_at_counter')).details.bookingStatus === 'ticketed')
  const byVoucher = await agency.hold(clock.date(9))
  const { code } = await agency.told('POST', '/api/v1/admin/vouchers', { amount: 50_000, reason: 'Goodwill' })
  await agency.told('POST', `/api/v1/admin/counter/orders/${(await agency.orders())[0].order_id}/vouchers`, { code })
  check('also if a voucher pays for it', (await agency.latest(byVoucher, 'paid_at_counter')).details.bookingStatus === 'ticketed')
}

async function splitParty(check, { agency, clock }) {
  const date = clock.date(8)
  const kept = await agency.ticket(date, ['LI/NA', 'LI/BO'])
  const [{ order_id: order, tickets }] = await agency.orders()
  const { tickets: [{ number }] } = (await agency.host(`DETR:CN/${kept}`)).data
  const find = async (q) => (await agency.told('POST', '/api/v1/admin/order-searches', { q })).orders.map(({ order_id: id }) => id).join()
  const found = [await find(kept.toLowerCase()), await find(number)]
  check('staff find a booking by its PNR and its ticket number', found.every((id) => id === order), `${found} ${number}`)
  await agency.host(`RT${kept}^SP2^@`)
  const queued = async () => (await agency.host('QT')).data.queues
  const before = await queued()
  await agency.told('POST', `/api/v1/admin/counter/orders/${order}/refunds`, { ticket_ids: [tickets[1].ticket_id] })
  await agency.dispatch((await agency.departures(date)).X1, 'cancel')
  await agency.latest(kept, 'refunded')
  const after = await queued()
  check('each half of a split PNR is queued only for its own news', after.RE === before.RE + 1 && after.SC === before.SC + 1, JSON.stringify([before, after]))
}

async function partByVoucher(check, { agency, clock }) {
  const pnr = await agency.hold(clock.date(9))
  const { code } = await agency.told('POST', '/api/v1/admin/vouchers', { amount: 5000, reason: 'Goodwill' })
  await agency.told('POST', `/api/v1/admin/counter/orders/${(await agency.orders())[0].order_id}/vouchers`, { code })
  const [priced, issued] = [await agency.host(`RT${pnr}^PAT:A`), await agency.host(`RT${pnr}^ETDZ:1`)]
  check("the host shows the rest after a passenger's voucher", priced.text.includes('REST CNY150.00') && issued.data.total === '150.00', `${priced.text}\n${issued.text}`)
  const { text, data } = await agency.host(`TRFD:CN/${pnr}/D`)
  check('and how much of the refund is for the agency', Number(data.refund) > 150 && data.refund_to_agency === '150.00' && text.includes('TO AGENCY CNY150.00'), text)
}

async function manyAcrossKills(check, scene) {
  const { agency, callbacks, clock } = scene
  const date = clock.date(6)
  const pnrs = []
  while (pnrs.length < 25) pnrs.push(await agency.ticket(date))
  const queued = async () => (await agency.host('QT')).data.queues.SC
  const [before, { X1 }] = [await queued(), await agency.departures(date)]
  await agency.told('POST', `${own}/notices/read`, { up_to: (await agency.inbox())[0].notice_id }, agency.user)
  await agency.dispatch(X1, 'cancel')
  await restart(scene)
  const idsHeard = () => new Set(callbacks.heard.filter(({ said }) => pnrs.includes(said.pnr)).map(({ id }) => id))
  await until('the callbacks', () => idsHeard().size >= pnrs.length)
  await agency.host('QS:SC^QN^IG')
  await restart(scene)
  const last = await agency.ticket(clock.date(7))
  await agency.dispatch((await agency.departures(clock.date(7))).X1, 'cancel')
  await agency.latest(last, 'refunded')
  const listed = (await agency.pages(`${own}/disruptions`, 'disruptions')).filter(({ pnr }) => pnrs.includes(pnr))
  check('kills lose and repeat nothing', listed.length === pnrs.length && idsHeard().size === pnrs.length && await queued() === before + pnrs.length, `${listed.length} ${idsHeard().size}`)
  const unread = (await agency.inbox()).filter(({ read }) => !read)
  check('many are one entry of the inbox', unread.length === 1 && unread[0].count === pnrs.length + 1 && unread[0].pnr === last, JSON.stringify(unread))
}

// Returns the task that paid the fare.
async function ticketByTask({ agency, folder }, date) {
  const terminal = new Terminal(folder, await agency.newTerminal('A1'), agency.server.port)
  const carryOut = async (type, params) => {
    const { task_id: id } = await agency.told('POST', '/api/v1/tasks', { type, params }, agency.user)
    return until(type, () => agency.told('GET', `/api/v1/tasks/${id}`, undefined, agency.user).then((task) => task.ended_at && task))
  }
  terminal.start()
  try {
    await terminal.works()
    const { pnr } = await carryOut('book_pnr', { from: 'AAA', to: 'EEE', date, train: 'X1', class: 'O', passengers: [{ name: '张三', idNo: 'E30000001', idType: 'PP' }] })
    return await carryOut('issue_ticket', { pnr })
  } finally {
    await terminal.stop()
  }
}

async function compensation(check, scene) {
  const { agency, clock } = scene
  const { examples } = await agency.told('GET', '/api/v1/admin/compensation/scheme')
  await agency.told('PUT', '/api/v1/admin/compensation/scheme', { ...examples.find(({ code }) => code === 'delay_repay').scheme, automatic: false })
  const { pnr, task_id: task } = await ticketByTask(scene, clock.date(1))
  const [{ order_id: order }] = await agency.orders()
  const isFreeInApi = async () => {
    const { orders, journeys } = await agency.told('GET', `/api/v1/admin/bookings/${order}`)
    return [orders[0], journeys[0]].map(({ legs }) => legs[0].fee_free).join()
  }
  const before = (await agency.host('QT')).data.queues.RE
  await agency.dispatch((await agency.departures(clock.date(1))).X1, 'delay', { minutes: 75 })
  await agency.latest(pnr, 'delayed')
  const isFree = async () => (await agency.host(`RT${pnr}`)).text.includes('WITHOUT FEE')
  const later = async (time) => {
    await restart(scene, () => clock.advance(time))
    for (const [role, name] of [['staff', 'head'], ['user', 'publisher']]) agency[role] = await agency.client.signIn(name)
  }
  await later(day + day / 12)
  const due = await agency.latest(pnr, 'compensation_due')
  const [wasFree, wasFreeInApi] = [await isFree(), await isFreeInApi()]
  await later(2 * day)
  // The review at the start may come before the departure closes.
  const paid = await until('the payment', async () => {
    await agency.client.call('POST', '/api/v1/admin/jobs/compensation/run', { token: agency.staff })
    return (await agency.disruptions(pnr)).find(({ details }) => details.event === 'compensation_paid')
  })
  check('compensation is announced, and paid without a claim', due.details.amount === '200.00' && paid.details.amount === '200.00', JSON.stringify([due, paid]))
  const { funds } = await agency.told('GET', `${admin}/funds?kind=fare_refund`)
  check('to the task that paid', paid.details.refundedTo.agency === '200.00' && funds[0].task_id === task && funds[0].remark === pnr, JSON.stringify([paid, funds]))
  check('then no free refund is offered', wasFree && !await isFree() && due.details.feeFree && !paid.details.feeFree)
  check('nor by the order or the journey', wasFreeInApi === 'true,true' && await isFreeInApi() === 'false,false', `${wasFreeInApi} ${await isFreeInApi()}`)
  const late = [await agency.type(`TRFD:CN/${pnr}`, agency.user), await agency.type(`TRFD:CN/${pnr}/D`, agency.user)]
  check('a refund after the trip is refused as too late', late.every(({ code }) => code === 'departed'), JSON.stringify(late))
  check('once each', events(await agency.disruptions(pnr)) === 'delayed,compensation_due,compensation_paid' && (await agency.host('QT')).data.queues.RE === before + 2)
}

// The task database of an earlier release has no position, and the order store has its old notices.
async function upgrade(check, scene) {
  const { agency, clock } = scene
  await restart(scene, () => {
    clock.advance(day / 24)
    query(join(agency.server.data, 'agency/bureau.db'), "DELETE FROM marks WHERE name LIKE 'feed%'; DELETE FROM disruptions")
  })
  const pnr = await agency.ticket(clock.date(10))
  await agency.dispatch((await agency.departures(clock.date(10))).X1, 'cancel')
  await agency.latest(pnr, 'refunded')
  check('an upgrade replays nothing', (await agency.disruptions('')).length === 1)
}

export async function drill(check) {
  const folder = newFolder('agency-disruptions')
  importLine(folder, { seats: 100, services: 2, departs: '10:00:00', code: stationCodes })
  const [mail, callbacks, clock] = [await new Inbox().start(), new Callbacks(), new Clock('2030-03-04T12:00:00+08:00')]
  await callbacks.open()
  const server = new Server(join(folder, 'data'), ...agencySettings, ...mail.flags(), '--clock-gap-days', '0')
  server.env = clock.environment()
  await server.start()
  const agency = new DisruptedAgency(server)
  try {
    await agency.open()
    for (const part of [delayThenMove, subscription, owners, byStaff, ownStepsAndFees, splitParty, partByVoucher, manyAcrossKills, compensation]) await part(check, { agency, callbacks, clock, mail, folder })
    const stored = onPostgres ? [] : query(join(server.data, 'agency/bureau.db'), 'SELECT * FROM disruptions')
    check('no callback, email or stored message names a passenger', !/LI[/ ](NA|BO|BAO)|E2000/.test(JSON.stringify([callbacks.heard, mail.emailsTo('carl@example.net'), stored])))
    if (!onPostgres) await upgrade(check, { agency, clock })
  } finally {
    agency.close()
    callbacks.close()
    await server.stop()
    removeFolder(folder)
  }
}
