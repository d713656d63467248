// A coach company moves in: its customers, future bookings, passes and vouchers come from a former system.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { Clock, day as dayMs, removeClockFiles } from '../compat/lib/clock.mjs'
import { Client } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { clean, date, decimal, written } from './table-writer.mjs'

export const title = 'moving-in: bookings, customers, passes and vouchers are imported once, or not at all'

const network = new URL('../../demo/coach', import.meta.url).pathname
const header = 'reference,date,service,from,to,name,price,seat,email,language,passenger_type'
const table = (...lines) => `${lines.join('\n')}\n`
const problemsOf = ({ problems }) => problems.map(({ line, column, code }) => `${line} ${column} ${code}`).join(', ')
const countsOf = ({ imported, added, existing }) => `${imported} ${added} ${existing}`

class Company {
  folder = newFolder('moving-in')
  clock = new Clock('2030-03-04T09:00:00+01:00')

  async open() {
    assert.equal(run('import', 'native', network, '--data', join(this.folder, 'data')).code, 0)
    this.inbox = await new Inbox().start()
    this.server = new Server(join(this.folder, 'data'), '--sandbox', 'staging', ...this.inbox.flags())
    await this.start()
    assert.equal(run('staff', 'appoint', 'head', '--data', this.server.data).code, 0)
  }

  async start() {
    this.server.env = this.clock.environment()
    await this.server.start()
    this.client = new Client(this.server.port)
    this.head = await this.client.signIn('head')
    this.buyer = await this.client.signIn('buyer')
  }

  async kill() {
    this.client?.close()
    await this.server.kill()
    removeClockFiles(this.server.process.pid)
  }

  call(method, path, body, token = this.head) {
    return this.client.call(method, `/api/v1/${path}`, { body, token, key: method === 'POST' ? randomUUID() : undefined })
  }

  async ok(...request) {
    const response = await this.call(...request)
    assert(response.status < 300, `${request[0]} ${request[1]}: ${response.status} ${response.text}`)
    return response.body
  }

  async send(path, file) {
    const response = await fetch(`http://127.0.0.1:${this.server.port}/api/v1/admin/imports/${path}`, { method: 'POST', body: file, headers: { authorization: `Bearer ${this.head}` } })
    const text = await response.text()
    assert.equal(response.status, 200, text)
    return JSON.parse(text)
  }

  // The morning coach from Munich to Salzburg.
  async ride(on) {
    const { journeys } = await this.ok('GET', `journeys?from=MUC&to=SZG&date=${on}`)
    return { leg: { departure_id: journeys[0].legs[0].departure_id, from: 'MUC', to: 'SZG', class: 'seat' }, free: journeys[0].classes[0].available }
  }

  async hold(on, seat, token = this.buyer, passenger = { name: 'Web Buyer' }) {
    const leg = { ...(await this.ride(on)).leg, ...(seat && { seats: [{ coach: '1', seat }] }) }
    return this.call('POST', 'orders', { legs: [leg], passengers: [passenger] }, token)
  }

  async booking(reference) {
    const { orders } = await this.ok('POST', 'admin/order-searches', { q: reference, scope: 'booking' })
    return orders[0] && this.ok('GET', `admin/bookings/${orders[0].order_id}`)
  }

  async totals(report) {
    return (await this.ok('GET', `admin/reports/${report}?from=2030-03-01&until=2030-03-31`)).totals
  }
}

const customers = table('E-Mail;Name;Phone;Language', 'ana@example.org;Ana Müller;+49 151 23456789;de', 'ben@example.org;;;')
const bookings = table(
  header,
  'B-1001,2030-03-05,L101,Munich,SZG,Kim Novak,"19,90",3a,kim@example.org,en,',
  'B-1001,2030-03-05,L101,Munich,SZG,Lu Novak,9.95,,,,child',
  'B-1001,2030-03-08,L102,SZG,München,Lu Novak,9.95,,,,child',
  'B-1001,2030-03-08,L102,SZG,München,Kim Novak,19.90,,,,',
  'B-1002,2030-03-05,L101,SZG,VIE,Ana Müller,30,3A,ana@example.org,,',
  'B-1003,2030-03-07,L101,MUC,VIE,Olga Berg,41,,olga@example.org,en,',
  'B-1004,2031-02-01,L101,MUC,SZG,Far Ahead,0,,,,',
)
const passes = table('reference,product,name,price,first_day,rides_left,email', 'P-7,Ten-trip card Munich–Salzburg,Ana Müller,99,2030-02-01,2,ana@example.org', 'P-8,monthly,Max Monat,180,2030-02-12,,')
const vouchers = table('code,balance', 'GS-2029-0815,"5,00"', 'GS-2029-0816,25', 'GS-2029-0817,0')

async function previews(check, company) {
  const template = await company.call('GET', 'admin/imports/vouchers/template')
  check('a template has the headings, and no rows', problemsOf(await company.send('vouchers/preview', template.bytes)) === '0  no_rows', template.text)
  const workbook = await company.call('GET', 'admin/imports/bookings/template?format=xlsx')
  check('so has a workbook', problemsOf(await company.send('bookings/preview', workbook.bytes)) === '0  no_rows')
  check('missing columns are named', problemsOf(await company.send('vouchers/preview', 'code,amount\nA,1\n')) === '1 balance column_missing')
  check('a row of totals is no voucher', problemsOf(await company.send('vouchers/preview', `${vouchers}Summe,30\n`)) === '5 code total_row')

  const sold = await company.hold('2030-03-09', '1A')
  await company.client.pay(company.buyer, sold.body.order_id)
  const row = (reference, rest, on = '2030-03-09') => `${reference},${on},L101,MUC,SZG,${rest}`
  const bad = await company.send('bookings', table(
    header, row('A1', 'Good,10,2A'), row('A2', 'Twice,10,2A'), row('A3', 'Taken,10,1A'), row('A4', 'Nowhere,10,99Z'), row('A5', 'Late,10', '2030-03-01'),
    row('A6', 'Swapped,10', '03/04/2030'), row('A7', ',ten,,no-address'), 'A8,2030-03-09,L101,Atlantis,SZG,Lost,10', 'A9,2030-03-09,,MUC,SZG,Which,10',
    row('B1', 'One,10'), row('B1', 'Other,10', '2030-03-10'), row('1.23457E+15', 'Rounded,10'),
  ))
  const expected = '3 seat seat_named_twice, 4 seat seat_taken, 5 seat unknown_seat, 6 date departed, 7 date date_invalid, 8 name value_missing, 8 price amount_invalid, ' +
    '8 email value_invalid, 9 from station_not_found, 10 date departure_ambiguous, 12 reference booking_rows_differ, 13 reference value_invalid'
  check('each bad row and seat is named', problemsOf(bad) === expected, problemsOf(bad))
  check('in both languages', bad.problems.every(({ detail, detail_zh }) => /[a-z]/.test(detail) && /\p{Script=Han}/u.test(detail_zh)))
  check('and not even the good row is imported', !bad.imported && (await company.ride('2030-03-09')).free === 48 && !(await company.booking('A1')))
  const crowd = await company.send('bookings/preview', table(header, ...Array.from({ length: 49 }, (_, i) => row(`C${i}`, 'Crowd,10'))))
  check('a coach is not oversold', problemsOf(crowd) === '50 seat sold_out', problemsOf(crowd))

  const rows = [['X-1', date('2030-03-25'), 'MUC', 'SZG', 'L101', 'Jürgen Groß', decimal(1234.5)]]
  const content = { header: ['reference', 'date', 'from', 'to', 'service', 'name', 'price'], rows }
  for (const dialect of [{ container: 'xlsx', titleRows: 3 }, { encoding: 'windows-1252', separator: ';', numbers: 'comma', dates: 'dotted', header: 'upper' }, { encoding: 'utf-16le with BOM', separator: '\t', dates: 'chinese' }]) {
    const read = await company.send('bookings/preview', written('bookings.csv', content, { ...clean, ...dialect })[0][1])
    check(`a file is read as saved: ${Object.values(dialect).join(' ')}`, read.added === 1 && read.value.amount === 123_450, JSON.stringify(read))
  }
}

async function headingsAndAmounts(check, company) {
  const shown = ({ sample }) => sample.map(({ line, reference, name, value, ride }) => [line, reference, name, value.amount, ride.service, ride.departs_at, ride.seat].join(' ')).join()
  const { journeys: [{ legs: [leg] }] } = await company.ok('GET', 'journeys?from=MUC&to=SZG&date=2030-03-12')
  const expected = `2 D-1 Jo 2380 L101 ${leg.departs_at} 3A`
  const german = await company.send('bookings/preview', table('Buchungsnr.;Datum;REISEDATUM;Linie;Von;Nach;Fahrgast;Preis;Sitzplatz', 'D-1;01.02.2030;12.03.2030;L101;MUC;SZG;Jo;23,80 €;3a'))
  check('German headings are read, and the preview shows how', shown(german) === expected && german.sample[0].ride.to === leg.to.name, JSON.stringify([german, leg]))
  const short = await company.send('bookings/preview', table('Buchung;Datum;Linie;Von;Nach;Fahrgast;Preis;Platz;Sprache', 'D-1;12.03.30;L101;MUC;SZG;Jo;23,80;3a;Deutsch'))
  check('so are a year of two digits and the name of a language', problemsOf(short) === '' && shown(short) === expected, JSON.stringify(short))
  check('of two headings for a column, the vaguer is named as not read', german.ignored_columns.join() === 'Datum')
  const chinese = await company.send('bookings/preview', table('订单号,乘车日期,班次,出发站,到达站,姓名,票价,座位号', 'D-1,2030年3月12日,L101,MUC,SZG,Jo,23.80,3A'))
  check('so are Chinese headings', shown(chinese) === expected, JSON.stringify(chinese))

  const amounts = ['23,80\u00A0€', '€23.80', 'EUR 23,80', '23,80 Euro', '1.000,00 €', '$23.80', '23,80 CHF', '¥23.80', '-€5', '1.000 €', '€', '1.250']
  const read = await company.send('vouchers/preview', table('Gutscheincode;Guthaben', ...amounts.map((amount, i) => `CODE-${i};${amount}`)))
  check('an amount may name the currency', read.sample.map(({ value }) => value.amount).join() === '2380,2380,2380,2380,100000', JSON.stringify(read))
  check('but no other, and must be clear', problemsOf(read) === [7, 8, 9, 10, 11, 12, 13].map((line) => `${line} balance amount_invalid`).join(', '), problemsOf(read))
  check('the preview shows no code', !JSON.stringify(read).includes('CODE-'))
}

async function movingIn(check, company) {
  const before = await company.totals('sales')
  check('a preview imports nothing', countsOf(await company.send('customers/preview', customers)) === 'false 2 0')
  check('customers are imported', countsOf(await company.send('customers', customers)) === 'true 2 0')
  const times = { doors_at: company.clock.timestamp(dayMs), opens_at: company.clock.timestamp(2 * dayMs), ends_at: company.clock.timestamp(3 * dayMs) }
  await company.ok('POST', 'admin/sales', { name: 'Holiday', first_date: '2030-03-08', last_date: '2030-03-08', ...times })
  const moved = await company.send('bookings', bookings)
  check('so are bookings, also beyond the presale and past a waiting room', countsOf(moved) === 'true 4 0' && moved.value.amount === 13_070, JSON.stringify(moved))
  const left = await company.send('passes', passes)
  check('passes are worth their remaining rides and days', countsOf(left) === 'true 2 0' && left.value.amount === 1980 + 6000, JSON.stringify(left))
  check('vouchers with a balance are imported', countsOf(await company.send('vouchers', vouchers)) === 'true 2 0')

  const kim = await company.booking('b 1001')
  const tickets = kim.orders[0].tickets.map(({ seat, price }) => `${seat === '3A'} ${price.amount}`).join()
  check('staff find a booking by its old reference, with its seat and prices', kim.former_reference === 'B-1001' && tickets === 'true 1990,false 995,false 1990,false 995', JSON.stringify(kim))
  const { leg, free } = await company.ride('2030-03-05')
  check('its seats are taken', free === 47 && (await company.hold('2030-03-05', '3A')).body.code === 'seat_taken')
  await company.ok('PUT', `admin/departures/${leg.departure_id}/drivers`, { this_day: ['head'] })
  const { passengers } = await company.ok('GET', `admin/driver/departures/${leg.departure_id}`)
  check('the driver sees the old references', passengers.map((each) => each.former_reference).sort().join() === 'B-1001,B-1001,B-1002', JSON.stringify(passengers))

  check('they are no sales', JSON.stringify(await company.totals('sales')) === JSON.stringify(before))
  const [owed, staff, tenders] = [await company.totals('vouchers'), await company.totals('staff'), await company.totals('tenders')]
  check('no goodwill', owed.imported.amount === 3000 && owed.outstanding.amount === 3000 && owed.goodwill.amount === 0 && staff.goodwill_given.amount === 0, JSON.stringify([owed, staff]))
  check('and no cash', tenders.taken.amount === 0, JSON.stringify(tenders))
  return kim
}

async function livingOn(check, company, kim) {
  const { inbox } = company
  await company.ok('POST', 'guest-links', { reference: 'B-1001', email: 'olga@example.org' }, null)
  await company.ok('POST', 'guest-links', { reference: 'b1001', email: 'kim@example.org' }, null)
  const { token } = await inbox.email('kim@example.org', 1)
  check('a guest finds the booking by its old reference, in their first email', token !== undefined && (await company.ok('POST', 'guest-orders', { token }, null)).orders[0].order_id === kim.booking_id)

  await company.ok('POST', 'password-recoveries', { account: 'ana@example.org' }, null)
  const [, proof] = /recover#(\S+)/.exec((await inbox.email('ana@example.org', 1)).text)
  await company.ok('POST', 'password-resets', { token: proof, password: 'a-new-password-1' }, null)
  const ana = (await company.ok('POST', 'sessions', { username: 'Ana@example.org', password: 'a-new-password-1' }, null)).token
  const own = (await company.ok('GET', 'orders', undefined, ana)).orders
  check('a customer sets a password, and has her booking and her pass', own.length === 2, JSON.stringify(own))
  const guesses = []
  for (let i = 0; i < 8; ++i) guesses.push((await company.call('POST', 'sessions', { username: `ben@example.org${' '.repeat(i)}`, password: 'a-wrong-password' }, null)).body.code)
  check('all spellings of an address share the delay after wrong passwords', guesses[0] === 'wrong_credentials' && guesses.includes('too_many_attempts'), guesses.join())
  const ride = async (on) => {
    const held = await company.hold(on, undefined, ana, { name: 'Ana Müller', pass_id: own.find(({ card }) => card).order_id })
    return held.body.code ?? (await company.client.pay(ana, held.body.order_id)).body.total.amount
  }
  const rides = [await ride('2030-03-11'), await ride('2030-03-12'), await ride('2030-03-13')].join()
  check('which has two rides left', rides === '0,0,pass_used_up', rides)

  const held = (await company.hold('2030-03-11')).body
  const paid = await company.ok('POST', `orders/${held.order_id}/vouchers`, { code: 'gs 2029 0815' }, company.buyer)
  check('an old voucher code pays', paid.due.amount === held.due.amount - 500, JSON.stringify(paid))
  await company.client.pay(company.buyer, held.order_id)
  check('and no other code', (await company.call('POST', 'voucher-checks', { code: 'GS-2029-0817' }, company.buyer)).body.code === 'unknown_voucher')

  await company.ok('POST', 'admin/shifts', { opening_float: 10_000 })
  const path = `admin/counter/orders/${kim.booking_id}`
  const request = { ticket_ids: kim.orders[0].tickets.slice(2).map(({ ticket_id }) => ticket_id) }
  const quote = await company.ok('POST', `${path}/refund-quotes`, request)
  const refund = await company.ok('POST', `${path}/refunds`, { ...request, quote: quote.quote })
  check('staff pay a refund out', refund.cash_paid_out.amount > 0 && refund.cash_paid_out.amount + quote.fee.amount === 2985, JSON.stringify([quote, refund.cash_paid_out]))
  const paidOut = await inbox.email('kim@example.org', 2)
  check('whose email does not say how the buyer had paid', paidOut.text.includes('paid this refund out') && !/cash|in person/i.test(paidOut.text), paidOut.text)
  const { legs: [later] } = (await company.ok('GET', 'journeys?from=SZG&to=VIE&date=2030-03-14')).journeys[0]
  const changed = await company.call('POST', `orders/${own.find(({ card }) => !card).order_id}/changes`, { departure_id: later.departure_id, from: 'SZG', to: 'VIE', class: 'seat' }, ana)
  check('a booking can be changed', changed.status < 300 && changed.body.replaces !== undefined, changed.text)

  await company.ok('POST', `admin/departures/${(await company.ride('2030-03-07')).leg.departure_id}/cancel`, {})
  const cancelled = await inbox.email('olga@example.org', 1)
  check('a cancellation is the first that a passenger hears', /cancelled/i.test(cancelled.subject) && cancelled.text.includes('41.00'), cancelled.text)
  check('it does not say how they had paid', cancelled.text.includes('before we changed our booking system') && !/cash|in person/i.test(cancelled.text), cancelled.text)
  await company.send('bookings?notify=true', table(header, 'B-2001,2030-03-20,L101,MUC,SZG,Tom Told,12,,tom@example.org,en,'))
  const told = await inbox.email('tom@example.org', 1)
  check('on request, a buyer gets the new reference and tickets', told.subject.includes('B-2001') && told.text.includes('nothing to pay') && Object.keys(told.files).some((name) => name.endsWith('.pdf')), told.text)
}

const manyCount = 2000

// Its first row is alone on the coach of `firstDay`, and the rest fill the later ones. The last row names a seat.
function manyBookings(company, prefix, firstDay, lastSeat) {
  const on = (i) => company.clock.date(firstDay + Math.ceil(i / 20))
  const rows = Array.from({ length: manyCount - 1 }, (_, i) => `${prefix}${i},${on(i)},L101,MUC,SZG,${i ? 'Rider' : `First ${prefix}`},10`)
  return table(header, ...rows, `${prefix}-LAST,2030-03-15,L101,MUC,SZG,Last Row,10,${lastSeat}`)
}

// Resolves once the import has begun to hold seats, or is over.
async function untilSeatsGo(company, on, importing) {
  let isOver = false
  void importing.catch(() => {}).finally(() => (isOver = true))
  while (!isOver && (await company.ride(on)).free === 49);
}

async function interruptions(check, company) {
  const first = company.clock.date(19)
  const { leg } = await company.ride('2030-03-15')
  const raced = company.send('bookings', manyBookings(company, 'R', 19, '5A'))
  await untilSeatsGo(company, first, raced)
  const bought = await company.call('POST', 'orders', { legs: [{ ...leg, seats: [{ coach: '1', seat: '5A' }] }], passengers: [{ name: 'Web Buyer' }] }, company.buyer)
  const result = await raced
  const { free } = await company.ride(first)
  const isAllOrNothing = bought.status === 201
    ? !result.imported && free === 49 && problemsOf(result) === `${manyCount + 1} reference seat_taken`
    : bought.body.code === 'seat_taken' && result.imported && free === 48
  check(`a buyer races the import for a seat, and the ${bought.status === 201 ? 'buyer' : 'import'} wins`, isAllOrNothing, JSON.stringify([bought.text, result, free]))

  const file = manyBookings(company, 'K', 18, '6A')
  const killed = company.send('bookings', file)
  await untilSeatsGo(company, company.clock.date(18), killed)
  await company.kill()
  await company.start()
  const finished = await company.send('bookings', file)
  check('after kill -9, importing again finishes it', finished.imported && finished.added + finished.existing === manyCount, JSON.stringify(finished))
  const { orders } = await company.ok('POST', 'admin/order-searches', { q: 'First K' })
  check('with each booking once', (await company.ride(company.clock.date(18))).free === 48 && orders.map(({ status }) => status).join() === 'TICKETED', JSON.stringify(orders))
}

async function cancel(company, on) {
  await company.ok('POST', `admin/departures/${(await company.ride(on)).leg.departure_id}/cancel`, {})
}

// Rows on the evening coach, which the other imports leave empty.
const fillers = (company, prefix) => Array.from({ length: manyCount }, (_, i) => `${prefix}${i},${company.clock.date(30 + Math.floor(i / 40))},L102,SZG,MUC,Rider,10,,`)
const otherFare = 'flex'
const fareHeader = 'reference,date,service,from,to,name,price,seat,fare'

async function correctionsAfterCrash(check, skip, company) {
  // The marker is in a later batch than `rows`, whose holds are therefore durable when its seat goes.
  const rest = fillers(company, 'F')
  const file = (...rows) => table(fareHeader, ...rows, ...rest.slice(0, 600), 'E-4,2030-03-18,L101,MUC,SZG,Marker,10,,', ...rest.slice(600))
  const row = (reference, rest, on = '2030-03-16') => `${reference},${on},L101,MUC,SZG,Ed Ited,${rest}`
  const doomed = row('E-0', '10,,', '2030-03-17')
  const killed = company.send('bookings', file(doomed, row('E-1', '10,7A,'), row('E-2', '10,,'), row('E-3', '10,8A,')))
  await untilSeatsGo(company, '2030-03-18', killed)
  await company.kill()
  await company.start()
  const corrected = [row('E-1', '11,7A,'), row('E-2', '12,,'), row('E-3', `10,8A,${otherFare}`)]
  const preview = await company.send('bookings/preview', file(doomed, ...corrected))
  if (preview.existing > 0) return skip('corrections after a crash', 'the import was confirming before it could be killed')
  const { free } = await company.ride('2030-03-16')
  check('an edited row may keep the seat of its own hold', problemsOf(preview) === '' && free === 46, `${free} ${problemsOf(preview)}`)

  await cancel(company, '2030-03-17')
  const refused = await company.send('bookings', file(doomed, ...corrected))
  check('while a hold cannot be confirmed, none is', !refused.imported && problemsOf(refused) === '2 date departure_cancelled', problemsOf(refused))
  const finished = await company.send('bookings', file(...corrected))
  check('without its row, all are', countsOf(finished) === `true ${manyCount + 4} 0`, problemsOf(finished))
  const tickets = []
  for (const reference of ['E-1', 'E-2', 'E-3']) tickets.push((await company.booking(reference)).orders[0].tickets[0])
  const [first, second, third] = tickets
  check('with the corrected prices and fare', first.seat === '7A' && first.price.amount === 1100 && second.price.amount === 1200 && third.product?.code === otherFare, JSON.stringify(tickets))
  check('and the outdated holds are released', (await company.ride('2030-03-16')).free === 46)
}

// The cancellation may come before, during or after the confirmations.
async function cancellationMeanwhile(check, company) {
  const rows = Array.from({ length: manyCount }, (_, i) => `M${i},${company.clock.date(130 + Math.floor(i / 40))},L102,SZG,MUC,Rider,10`)
  const { leg } = await company.ride('2030-03-21')
  const importing = company.send('bookings', table(header, 'M-FIRST,2030-03-19,L101,MUC,SZG,Mo First,10', ...rows, 'M-LAST,2030-03-21,L101,MUC,SZG,Mo Last,10'))
  let isOver = false
  void importing.catch(() => {}).finally(() => (isOver = true))
  while (!isOver && (await company.booking('M-FIRST'))?.orders[0].status !== 'TICKETED');
  await company.ok('POST', `admin/departures/${leg.departure_id}/cancel`, {})
  const result = await importing
  const failed = result.problem_count
  const added = manyCount + 2 - failed
  // The second code is for a hold that the cancellation has released already.
  const named = ['', ...['departure_cancelled', 'not_payable'].map((code) => `${manyCount + 3} reference ${code}`)]
  const isTrue = result.imported && result.added === added && result.value.amount === added * 1000 && named.includes(problemsOf(result))
  check(`a cancellation ${failed ? 'during' : 'after'} the confirmations leaves a true count`, isTrue, JSON.stringify(result))
  const { entries } = await company.ok('GET', 'admin/logbook?limit=100')
  const logged = JSON.parse(entries.find(({ what }) => what.endsWith('imports/bookings')).outcome)
  check('also in the audit log', logged.imported && logged.added === added && (logged.failed_lines ?? []).length === failed, JSON.stringify(logged))
}

async function weeksLater(check, company) {
  company.client.close()
  await company.server.stop()
  company.clock.advance(40 * dayMs)
  await company.start()
  const again = []
  for (const [kind, file] of Object.entries({ customers, bookings, passes, vouchers })) again.push(countsOf(await company.send(kind, file)))
  check('weeks later, the same files change nothing', again.join() === 'true 0 2,true 0 4,true 0 2,true 0 2', again.join())
  const balance = async (code) => (await company.ok('POST', 'voucher-checks', { code }, company.buyer)).balance.amount
  check('a spent voucher stays spent', (await balance('GS-2029-0815')) === 0 && (await balance('GS-2029-0816')) === 2500)
  check('no code is in the log', !company.server.output.includes('0815'))
}

export async function drill(check, { skip }) {
  const company = new Company()
  try {
    await company.open()
    await previews(check, company)
    await headingsAndAmounts(check, company)
    await livingOn(check, company, await movingIn(check, company))
    await interruptions(check, company)
    await correctionsAfterCrash(check, skip, company)
    await cancellationMeanwhile(check, company)
    await weeksLater(check, company)
    company.client.close()
    await company.server.stop()
    const verified = company.server.verify()
    check('the journal verifies', verified.clean, verified.out + verified.err)
  } finally {
    if (company.server?.process) await company.kill()
    removeFolder(company.folder)
  }
}
