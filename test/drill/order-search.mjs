// What staff do with orders: search, list, timeline, notes and resending, through a restart, a key rotation and an erasure.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { MailServer } from '../compat/lib/mail-server.mjs'
import { Client, day, departureOn, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'
import { draw } from './tickets.mjs'

export const title = 'orders for staff: search, list, timeline, notes, resend'

const maria = { name: 'Maria Müller', document_type: 'passport', document_number: 'C01X00T47', type: 'adult' }
const noteText = 'Rollstuhl 轮椅 <b>"x"</b>\nsecond line'
const fullWidth = (text) => text.replace(/[!-~]/g, (c) => String.fromCharCode(c.charCodeAt(0) + 0xfee0))
const ids = (orders) => orders.map(({ order_id }) => order_id)
const pdfText = (pdf) => execFileSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' })
const mimePart = (email, type) => Buffer.from(email.text.match(new RegExp(`Content-Type: ${type}[^]*?\\n\\n([^-]*)`))?.[1] ?? '', 'base64')

async function emailToAnna(mail, text) {
  for (const deadline = Date.now() + 20_000; Date.now() < deadline; await pause(20)) {
    const found = mail.delivered.find((email) => email.to === 'anna@example.org' && mimePart(email, 'text/plain').includes(text))
    if (found) return found
  }
  throw new Error(`no email says ${text}`)
}

// The shop, its people, and one order in each of several states.
async function openShop(server, mail) {
  const client = new Client(server.port)
  const as = (token) => (method, path, body, key = randomUUID()) => client.call(method, `/api/v1${path}`, { token, body, key })
  const must = async (request) => {
    const response = await request
    if (response.status >= 300) throw new Error(`${response.status} ${response.text}`)
    return response.body
  }
  const [anna, ben, boss] = [as(await client.signIn('anna')), as(await client.signIn('ben')), as(await client.signIn('boss'))]
  run('staff', 'appoint', 'boss', '--data', server.data)
  await must(anna('POST', '/me/email', {}))
  const [, token] = mimePart(await emailToAnna(mail, '#'), 'text/plain').toString().match(/#([\w-]+)/)
  await must(as()('POST', '/email-confirmations', { token }))
  await must(anna('PUT', '/me/phone', { phone: '+8613912345678' }))

  const departures = [(await departureOn(client, 'S0', 'S4', day(1))).id, (await departureOn(client, 'S0', 'S4', day(5))).id]
  const leg = (n, to = 'S4') => ({ departure_id: departures[n], from: 'S0', to, class: 'second' })
  const hold = (who, where, ...passengers) => must(who('POST', '/orders', { legs: [where], passengers }))
  const pay = (who, { order_id }) => must(who('POST', `/orders/${order_id}/payments`, { method: 'sandbox' }))
  const paid = await pay(anna, await hold(anna, leg(0), maria, traveller(1)))
  const changed = await pay(ben, await hold(ben, leg(0, 'S1'), traveller(2)))
  const change = await must(ben('POST', `/orders/${changed.order_id}/changes`, leg(1, 'S1')))
  if (change.due) await pay(ben, change)
  const cash = await hold(ben, leg(1, 'S2'), traveller(3))
  await must(boss('POST', `/admin/orders/${cash.order_id}/payments`, { method: 'counter' }))
  const unpaid = await hold(ben, leg(1, 'S3'), maria)
  return { client, must, anna, ben, boss, departures, paid, changed, change, cash, unpaid }
}

async function checkSearch(check, { must, anna, boss, paid, changed, change, cash, unpaid }, folder) {
  const search = (body) => must(boss('POST', '/admin/order-searches', body))
  const finds = async (what, q, ...expected) => {
    const { orders } = await search({ q })
    check(`search finds by ${what}`, isDeepStrictEqual(ids(orders), ids(expected)), `${q}: ${ids(orders)}`)
  }
  const { reference } = paid
  await finds('reference, an order held a moment ago', unpaid.reference, unpaid)
  await finds('a reference in lower case with a hyphen', ` ${reference.slice(0, 4)}-${reference.slice(4)} `.toLowerCase(), paid)
  await finds('a full-width reference with look-alikes', fullWidth(`#${reference.replaceAll('0', 'O').replaceAll('1', 'l')}`), paid)
  await finds('order id', paid.order_id.toUpperCase(), paid)
  await finds('ticket number', paid.tickets[1].ticket_id, paid)
  await finds('name, across accounts and newest first', ' maria  MÜLLER', unpaid, paid)
  await finds('a Chinese name', '旅客 2', change, changed)
  await finds('document number', 'c01x 00t47', unpaid, paid)
  await finds('email', 'Anna@Example.org', paid)
  await finds('phone', '139 1234 5678', paid)
  await finds('username', 'BEN', unpaid, cash, change, changed)
  await finds('nothing that only looks like SQL', "' OR 1=1 --")
  const picture = draw((await anna('GET', `/orders/${paid.order_id}/tickets/1/qr.svg`)).text, join(folder, 'qr.pgm'))
  await finds('barcode', `${execFileSync('ZXingReader', [picture], { encoding: 'utf8' }).match(/CP1[\w-]+/)[0]}\r\n`, paid)

  const few = await search({ q: 'ben', limit: 2 })
  check('a search says when it was cut short', few.orders.length === 2 && few.truncated && few.up_to_date)
  const [found] = (await search({ q: reference })).orders
  check('a result has its customer and channel, and masked names', found.customer.username === 'anna' && found.channel === 'web' && found.tickets[0].passenger.name === 'M**** M*****', JSON.stringify(found))
  for (const q of ['', ' \u3000', 7, 'x'.repeat(3000)]) {
    const { status, body } = await boss('POST', '/admin/order-searches', { q })
    check(`a search for ${JSON.stringify(q).slice(0, 8)} is refused`, status === 422 && body.field === 'q')
  }
  const { trains } = await must(boss('POST', '/admin/train-searches', { q: 'ｘ 1' }))
  check('trains are found by number', trains.length === 1 && trains[0].number === 'X1' && trains[0].to.code === 'S4', JSON.stringify(trains))
}

async function checkList(check, { must, boss, departures, paid, changed, change, cash, unpaid }) {
  const list = (query) => must(boss('GET', `/admin/orders?${query}`))
  const lists = async (query, ...expected) => {
    const seen = []
    for (let cursor = ''; cursor !== null; ) {
      const page = await list(`${query}&limit=2&cursor=${cursor}`)
      seen.push(...page.orders)
      cursor = page.next_cursor
    }
    check(`the list pages through ?${query}`, isDeepStrictEqual(ids(seen), ids(expected)), seen.map(({ status }) => status).join())
  }
  await lists('status=', unpaid, cash, change, changed, paid)
  await lists('status=RESERVED,changed&sort=created_at', changed, unpaid)
  await lists('sort=-total', paid, unpaid, cash, change, changed)
  await lists(`departure=${departures[0]}`, changed, paid)
  await lists(`customer=${(await list('limit=1')).orders[0].customer.customer_id}&status=TICKETED`, cash, change)
  await lists(`from=${day(-1)}&until=${day(0)}&channel=web&status=CHANGED`, changed)
  await lists(`until=${day(-2)}`)
  await lists('channel=agency')
  for (const query of ['status=LOST', 'channel=post', 'from=yesterday', 'departure=X1', 'customer=ben', 'sort=name', 'cursor=x', 'limit=101', `until=${day(0)}&from=${day(1)}`]) {
    const { status, body } = await boss('GET', `/admin/orders?${query}`)
    check(`?${query} is refused at its field`, status === 422 && query.startsWith(`${body.field}=`), JSON.stringify(body))
  }
}

async function checkResend(check, { must, anna, boss, paid, cash, unpaid }, mail) {
  check('the ticket PDF has the reference', pdfText((await anna('GET', `/orders/${paid.order_id}/tickets.pdf`)).bytes).includes(paid.reference))
  check('and so has the confirmation', mimePart(await emailToAnna(mail, paid.order_id), 'text/plain').includes(paid.reference))
  await must(boss('POST', `/admin/orders/${paid.order_id}/refunds`, { ticket_ids: [paid.tickets[1].ticket_id], reason: 'strike' }))
  const resend = async ({ order_id }, key) => {
    const { status, body } = await boss('POST', `/admin/orders/${order_id}/confirmations`, undefined, key)
    return body?.code ?? status
  }
  const outcomes = []
  for (const key of ['a', 'a', 'b', 'c', 'd', 'e', 'f', 'e']) outcomes.push(await resend(paid, key))
  check('a confirmation is resent once for each key, five times a day', outcomes.join() === '204,204,204,204,204,204,too_many_resends,204', outcomes.join())
  const attached = pdfText(mimePart(await emailToAnna(mail, `${paid.reference} 的当前行程`), 'application/pdf'))
  check('with the valid tickets attached', attached.includes(maria.name) && !attached.includes(traveller(1).name), attached)
  check('also to an unverified address, but not without tickets or a new key', [await resend(unpaid), await resend(cash), await resend(cash, 'a')].join() === 'no_valid_tickets,204,idempotency_key_reused')
}

async function checkTimelines(check, { must, boss, departures, paid, changed, change, cash }) {
  const timeline = async ({ order_id }) => (await must(boss('GET', `/admin/orders/${order_id}/timeline`))).entries
  const summary = (entries) => entries.map(({ kind, staff }) => (staff ? `${kind}:${staff.username}` : kind)).join(' ')
  await must(boss('POST', `/admin/departures/${departures[0]}/delay`, { minutes: 45 }))
  const first = await timeline(paid)
  check('a timeline has the waiver, the emails and the delay', summary(first) === `held paid refunded:boss ${'confirmation_resent:boss '.repeat(5)}delayed`, summary(first))
  check('with their details', isDeepStrictEqual([first[2].amount, first[2].reason, first[2].ticket_ids, first.at(-1).delay_seconds], [paid.tickets[1].price, 'strike', [paid.tickets[1].ticket_id], 2700]), JSON.stringify(first))
  const [old, next] = [await timeline(changed), await timeline(change)]
  check('the two orders of a change name each other', old.at(-1).other_order.reference === change.reference && next.at(-1).other_order.reference === changed.reference, `${summary(old)} / ${summary(next)}`)
  check('cash names who took it', summary(await timeline(cash)) === 'held paid:boss confirmation_resent:boss')

  const leg = (n) => ({ departure_id: departures[n], from: 'S0', to: 'S1', class: 'second' })
  const sold = await must(boss('POST', '/admin/counter/orders', { legs: [leg(1)], passengers: [traveller(4), traveller(5)] }))
  await must(boss('POST', `/admin/orders/${sold.order_id}/payments`, { method: 'counter' }))
  await must(boss('POST', `/admin/counter/orders/${sold.order_id}/refunds?pay_out=false`, { ticket_ids: [sold.tickets[0].ticket_id] }))
  await must(boss('POST', `/admin/counter/orders/${sold.order_id}/changes?pay_out=false`, leg(0)))
  const atCounter = summary(await timeline(sold))
  check('and so does all else at the counter', atCounter === 'held:boss paid:boss refunded:boss changed:boss', atCounter)
}

async function checkNotes(check, { must, boss, paid, cash }) {
  const notes = ({ order_id }) => `/admin/orders/${order_id}/notes`
  const note = await must(boss('POST', notes(paid), { text: ` ${noteText} ` }, 'note'))
  const again = await must(boss('POST', notes(paid), { text: noteText }, 'note'))
  check('a note is stored once, as it was typed', note.text === noteText && note.staff.username === 'boss' && isDeepStrictEqual(note, again))
  check('its key takes no other text', (await boss('POST', notes(paid), { text: 'other' }, 'note')).body.code === 'idempotency_key_reused')
  for (const text of [' ', '好'.repeat(2001)]) check(`a note of ${text.length} characters is refused`, (await boss('POST', notes(paid), { text })).body.field === 'text')
  const mistake = await must(boss('POST', notes(cash), { text: '好'.repeat(2000) }))
  await must(boss('POST', notes(cash), { text: 'stays' }))
  const statuses = []
  for (const order of [paid, cash, cash]) statuses.push((await boss('DELETE', `${notes(order)}/${mistake.note_id}`)).status)
  check('a note is deleted through its own order only', statuses.join() === '404,204,404', statuses.join())
}

async function checkAuditLog(check, { must, boss, paid }, data) {
  await must(boss('GET', `/admin/orders/${paid.order_id}`))
  const { entries } = await must(boss('GET', '/admin/logbook?limit=200'))
  const logged = (path) => entries.filter(({ what }) => what.endsWith(path))
  check('looks are audited', ['/admin/orders', paid.order_id, '/timeline', '/notes', '/confirmations'].every((path) => logged(path).length > 0))
  await must(boss('POST', '/admin/order-searches', { q: maria.name }))
  const [last] = (await must(boss('GET', '/admin/logbook?limit=1'))).entries
  check('a search with the references that it showed', last.what.endsWith('/order-searches') && last.outcome.includes(paid.reference) && !last.asked, JSON.stringify(last))
  const files = readdirSync(data).filter((name) => name.includes('.db'))
  const leaks = files.filter((name) => /Rollstuhl|maria|00t47|1234 ?5678|anna@example/i.test(readFileSync(join(data, name), 'latin1')))
  check('no search text or note is readable in a database', files.includes('back_office.db') && leaks.length === 0, leaks.join())
}

export async function drill(check) {
  const folder = newFolder('order-search')
  importLine(folder, { seats: 100 })
  const mail = await new MailServer(() => 250).start()
  const server = new Server(join(folder, 'data'), ...mail.flags())
  await server.start()
  try {
    const shop = await openShop(server, mail)
    const { must, anna, boss, paid, cash, unpaid } = shop
    check('a hold has a reference', /^[0-9A-HJKMNP-TV-Z]{8}$/.test(unpaid.reference), unpaid.reference)
    await checkSearch(check, shop, folder)
    await checkList(check, shop)
    await checkResend(check, shop, mail)
    await checkTimelines(check, shop)
    await checkNotes(check, shop)
    await checkAuditLog(check, shop, server.data)

    const notesOf = async ({ order_id }) => (await must(boss('GET', `/admin/orders/${order_id}/notes`))).notes.map(({ text }) => text).join()
    const state = async () => [await must(boss('GET', '/admin/orders')), await must(boss('GET', `/admin/orders/${paid.order_id}/timeline`)), await notesOf(paid)]
    const before = await state()
    const rotated = run('keys', 'rotate', '--data', server.data)
    await server.kill()
    for (const tail of ['', '-wal', '-shm']) rmSync(join(server.data, `reporting.db${tail}`), { force: true })
    shop.client.close()
    await server.start()
    check('all is the same after a key rotation, a crash and a lost index', rotated.code === 0 && isDeepStrictEqual(await state(), before), rotated.err)

    await must(boss('POST', `/admin/orders/${paid.order_id}/refunds`, { reason: 'other' }))
    await must(anna('POST', '/me/erasure', { username: 'anna', password: 'drill-password-1' }))
    check("an erasure deletes the customer's notes and no others", (await notesOf(paid)) === '' && (await notesOf(cash)) === 'stays')
    const search = async (q) => (await must(boss('POST', '/admin/order-searches', { q }))).orders
    check('the order is then found by reference, but not by document', (await search(paid.reference))[0].customer === null && isDeepStrictEqual(ids(await search(maria.document_number)), [unpaid.order_id]))
    shop.client.close()
  } finally {
    await server.stop()
    removeFolder(folder)
  }
}
