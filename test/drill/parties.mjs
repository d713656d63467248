// A party's boarding pass, from the printed page to the door of the coach; names and an infant that come later; the reminder.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Clock, hour, removeClockFiles } from '../compat/lib/clock.mjs'
import { compensationScheme } from '../walk/company.mjs'
import { CoachCompany } from './coach-company.mjs'
import { missingTexts, overlaps, pagesOf } from './pdf-text.mjs'
import { outcomeOf } from './phone-shop.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'parties: one barcode boards a family or a full coach'

const family = [{ name: 'Anna Berg' }, { name: 'Ben Berg' }, { name: 'Clara Berg', type: 'child' }, { name: 'David Berg', type: 'child' }]

class Party {
  static async book(company, email, legs, passengers) {
    const party = Object.assign(new Party(), { company, email, legs })
    party.token = (await company.must('POST', 'guest-sessions', { email, language: 'en' }, null)).token
    party.id = (await company.must('POST', 'orders', { legs, passengers }, party.token)).order_id
    await company.must('POST', `orders/${party.id}/payments`, { method: 'sandbox' }, party.token)
    return party
  }

  call = (method, path, body) => this.company.as(this.token, method, path, body)
  booking = async () => (await this.call('GET', `bookings/${this.id}`)).body
  validTickets = async () => (await this.booking()).orders.flatMap(({ tickets }) => tickets).filter(({ status }) => status === 'TICKETED')
  idsOf = async (name) => (await this.validTickets()).filter(({ passenger }) => passenger.name === name).map(({ ticket_id }) => ticket_id)

  async file(name) {
    const response = await fetch(`http://127.0.0.1:${this.company.server.port}/api/v1/bookings/${this.id}/${name}`, { headers: { authorization: `Bearer ${this.token}` } })
    return Buffer.from(await response.arrayBuffer())
  }
}

// ZXing looks for an Aztec code in the middle of a picture, so it gets the page's top right corner, at a cheap printer's resolution.
function barcodeOnPage(folder, pdf, page) {
  const dots = (points) => String(Math.round((points * 150) / 72))
  const image = join(folder, 'page.pgm')
  writeFileSync(image, execFileSync('pdftoppm', ['-gray', '-r', '150', '-f', page, '-l', page, '-x', dots(393), '-y', dots(32), '-W', dots(170), '-H', dots(170), '-'].map(String), { input: pdf }))
  return execFileSync('ZXingReader', ['-format', 'Aztec', '-bytes', image], { encoding: 'utf8' })
}

async function checkPrinted(company, folder, party, what) {
  const pdf = await party.file('boarding-passes.pdf?lang=en')
  const names = [...new Set((await party.validTickets()).map(({ passenger }) => passenger.name))]
  const pages = pagesOf(pdf)
  company.same(`${what} has a page for each direction, with every name and no text on other text`, [pages.length, missingTexts(pdf, names), pages.flatMap(overlaps)], [2, [], []])
  const barcodes = [1, 2].map((page) => barcodeOnPage(folder, pdf, page))
  company.same('an outside decoder reads the barcode on both pages', barcodes.map((text) => /^CP1[\w-]{108}$/.test(text)), [true, true])
  return barcodes[0]
}

async function changeNames(company, berg) {
  const rename = async (name, to) => outcomeOf(await berg.call('PUT', `bookings/${berg.id}/names`, { passengers: await Promise.all([name].flat().map(async (each, i) => ({ ticket_id: (await berg.idsOf(each))[0], name: [to].flat()[i] }))) }))
  company.same('one bad name changes no name', [await rename(['Anna Berg', 'Ben Berg'], ['Anne Berg', ' ']), (await berg.idsOf('Anna Berg')).length], ['invalid_field', 4])
  company.same('a corrected name is on all four tickets of its passenger', [await rename('Ben Berg', 'Bernd Berg'), (await berg.idsOf('Bernd Berg')).length], [204, 4])
  const driver = await company.client.signIn('driver')
  await company.must('PUT', 'admin/grants', { username: 'driver', role: 'driver' })
  await company.must('PUT', `admin/departures/${berg.legs[0].departure_id}/drivers`, { this_day: ['driver'] })
  const { passengers } = await company.must('GET', `admin/driver/departures/${berg.legs[0].departure_id}`, undefined, driver)
  company.same("and on the driver's list", passengers.map(({ name }) => name).filter((name) => name.startsWith('Be')), ['Bernd Berg'])
  return rename
}

async function addInfant(company, berg) {
  const add = async (adult, name) => berg.call('POST', `orders/${(await berg.idsOf(adult))[0].split('-')[0]}/infants`, { ticket_ids: await berg.idsOf(adult), passenger: { name, type: 'child' } })
  const seats = async () => (await berg.validTickets()).filter(({ seat }) => seat).map(({ passenger, departure_id, seat, price }) => [passenger.name, departure_id, seat, price.amount].join()).sort()
  const [before, { money }] = [await seats(), await berg.booking()]
  company.same('a child has no lap to offer', outcomeOf(await add('Clara Berg', 'Emil Berg')), 'invalid_field')
  company.same('an infant is added', outcomeOf(await add('Anna Berg', 'Emil Berg')), 201)
  const after = await berg.booking()
  company.same('for nothing, with the same seats and prices', [await seats(), after.money.paid, after.money.refunded], [before, money.paid, money.refunded])
  company.same('and travels with the family both ways', after.journeys.map(({ passengers }) => passengers.map(({ on_lap }) => on_lap).sort().join()), Array(2).fill('false,false,false,false,true'))
  company.same('the calendar still has one event for each leg', String(await berg.file('calendar.ics')).split('BEGIN:VEVENT').length - 1, 4)
  const event = String(await berg.file('calendar.ics?lang=en')).replaceAll('\r\n ', '').split('\\n')
  company.same('and calls no infant a child', ['Clara Berg', 'Emil Berg'].map((name) => event.find((line) => line.includes(name)).includes('Child')), [true, false])
  company.same('it is not added twice', outcomeOf(await add('Bernd Berg', 'Emil Berg')), 'duplicate_passenger')
  company.same('two adults hold two infants, and no third', [outcomeOf(await add('Bernd Berg', 'Fritz Berg')), outcomeOf(await add('Anna Berg', 'Greta Berg'))], [201, 'too_many_lap_children'])
}

async function addInfantLegByLeg(company, legs) {
  const passport = { document_type: 'passport', document_number: 'C01X00T47' }
  const kern = await Party.book(company, 'kern@example.org', legs.map((leg) => ({ ...leg, product: 'saver' })), [{ name: 'Karin Kern', ...passport }, { name: 'Karl Kern' }])
  const add = async (ticket, more) => outcomeOf(await kern.call('POST', `orders/${kern.id}/infants`, { ticket_ids: [`${kern.id}-${ticket}`], passenger: { name: 'Kim Kern', type: 'child', ...more } }))
  company.same("an infant cannot have its parent's passport", await add(1, passport), 'duplicate_passenger')
  company.same('one that is added leg by leg is one passenger', [await add(1), await add(3), (await kern.booking()).journeys.map(({ passengers }) => passengers.length)], [201, 201, [3]])

  const refund = async (name) => outcomeOf(await kern.call('POST', `bookings/${kern.id}/refunds`, { ticket_ids: await kern.idsOf(name) }))
  company.same('it can be taken off again, on a fare without refunds', [await refund('Karl Kern'), await refund('Kim Kern')], ['not_refundable', 200])

  const [ticket_id] = await kern.idsOf('Karin Kern')
  const outcomes = []
  for (let i = 0; i < 21; ++i) outcomes.push(outcomeOf(await kern.call('PUT', `bookings/${kern.id}/names`, { passengers: [{ ticket_id, name: `Karin ${'ab'[i % 2]}` }] })))
  company.same('a name is not changed without end', outcomes.slice(19), [204, 'name_change_closed'])
  return kern
}

// Staff have redirected its emails, so credit could reach the wrong person.
async function renameAfterRedirection(company, legs) {
  const team = await Party.book(company, 'team@example.org', legs.slice(0, 1), Array.from({ length: 11 }, (_, i) => ({ name: `Player ${'ABCDEFGHIJK'[i]}` })))
  await company.must('PUT', `admin/orders/${team.id}/email`, { email: 'coach@example.org' })
  const { token } = await company.inbox.email('coach@example.org', 1)
  const tickets = (await company.must('GET', `bookings/${team.id}`, undefined, token)).orders[0].tickets
  for (const round of 'abcdefghij') {
    await company.must('PUT', `bookings/${team.id}/names`, { passengers: tickets.map(({ ticket_id, passenger }) => ({ ticket_id, name: passenger.name + round })) }, token)
  }
  company.same("a buyer's changes of names hide no correction by staff", (await company.get(`admin/bookings/${team.id}`)).money.no_credit, true)
}

async function board(company, berg, barcode, stranger) {
  const { departure_id } = berg.legs[0]
  const scan = async (ticket_id, more) => outcomeOf(await company.as(company.token, 'POST', 'checkins', { barcode, ticket_id, departure_id, ...more }))
  const listed = async () => (await company.must('POST', 'party-scans', { barcode })).tickets
  const [david] = await berg.idsOf('David Berg')
  await company.must('POST', `bookings/${berg.id}/refunds`, { ticket_ids: await berg.idsOf('David Berg') }, berg.token)
  const party = await listed()
  company.same('a pass that was printed before all that stands for those who travel now', [party.length, party.every((each) => each.departure_id === departure_id)], [5, true])
  company.same('it boards nobody unasked, who is refunded, of another booking or on another coach',
    [await scan(), await scan(david), await scan(stranger), await scan((await berg.idsOf('Clara Berg'))[1])], ['choose_passengers', 'already_refunded', 'unknown_ticket', 'other_departure'])
  const forged = `${barcode.slice(0, 10)}${barcode[10] === 'A' ? 'B' : 'A'}${barcode.slice(11)}`
  company.same('nor with a changed letter', await scan(party[0].ticket_id, { barcode: forged }), 'ticket_invalid')
  company.same('two gates board a passenger once', (await Promise.all([scan(party[0].ticket_id), scan(party[0].ticket_id)])).sort(), [200, 'already_checked_in'])
  company.same('and the others can follow', (await listed()).map(({ checked_in }) => checked_in), [true, false, false, false, false])
}

export async function drill(check) {
  const folder = newFolder('parties')
  const company = await CoachCompany.open(check, folder)
  const { inbox } = company
  const returnTrip = async (days) => [...await company.connection('NUE', 'VIE', days), ...await company.connection('VIE', 'NUE', days + 3)]
  async function restartAt(time) {
    await company.stop()
    removeClockFiles(company.server.process.pid)
    company.server.env = new Clock(time).environment()
    await company.start()
    company.token = await company.client.signIn('operator')
  }

  const berg = await Party.book(company, 'anna@example.org', await returnTrip(3), family)
  const barcode = await checkPrinted(company, folder, berg, 'a family')
  const { files } = await inbox.email(berg.email, 1)
  company.same('its confirmation has those two pages', pagesOf(Object.entries(files).find(([name]) => name.endsWith('.pdf'))[1]).length, 2)
  const single = await berg.file(`tickets.pdf?lang=en&passenger=${(await berg.idsOf('Ben Berg'))[2]}`)
  company.same("one passenger's tickets can be shared", missingTexts(single, family.map(({ name }) => name)), ['Anna Berg', 'Clara Berg', 'David Berg'])

  const singers = Array.from({ length: 49 }, (_, i) => ({ name: `Singer ${String.fromCharCode(65 + i / 26, 65 + (i % 26))} Müller-Lüdenscheidt` }))
  const choir = await Party.book(company, 'choir@example.org', await returnTrip(4), [...singers, { name: 'Baby Müller', type: 'child', on_lap: true }])
  const choirBarcode = await checkPrinted(company, folder, choir, 'a party of 50')

  const rename = await changeNames(company, berg)
  await addInfant(company, berg)
  await renameAfterRedirection(company, await company.connection('NUE', 'VIE', 10))
  const kern = await addInfantLegByLeg(company, await company.connection('NUE', 'VIE', 9))

  const leaves = Date.parse((await berg.validTickets()).find(({ departure_id }) => departure_id === berg.legs[0].departure_id).departs_at)
  const reminders = ({ email }) => inbox.emailsTo(email).filter(({ subject }) => subject.includes('Reminder'))
  await restartAt(leaves - 5 * hour)
  await company.becomes('a reminder comes before the departure', () => reminders(berg).length, 1)
  check('with a map of the stop', reminders(berg)[0].text.includes('openstreetmap.org'), reminders(berg)[0].text)
  await board(company, berg, barcode, (await choir.validTickets())[0].ticket_id)
  const aboard = (await berg.validTickets()).find(({ checked_in }) => checked_in).passenger.name
  const [, onward] = await kern.idsOf('Karl Kern')
  await company.must('POST', `admin/departures/${kern.legs[0].departure_id}/cancel`, { keep_tickets: true })
  company.same('no infant joins the rest of a broken journey', outcomeOf(await kern.call('POST', `orders/${kern.id}/infants`, { ticket_ids: [onward], passenger: { name: 'Kai Kern', type: 'child' } })), 'departure_cancelled')
  const waiting = await company.as(company.token, 'POST', 'party-scans', { barcode: barcodeOnPage(folder, await kern.file('boarding-passes.pdf'), 1) })
  company.same('nor does a gate use up its next leg', outcomeOf(waiting), 'departure_cancelled')
  company.same('whoever has boarded keeps the name', await rename(aboard, 'Somebody Else'), 'name_change_closed')

  await restartAt(leaves + 20 * hour)
  await company.becomes("the next day's party gets its reminder", () => reminders(choir).length, 1)
  company.same('and the first has had only one', reminders(berg).length, 1)
  company.same('names are closed once the trip has begun', (await berg.booking()).name_deadlines, undefined)
  const { tickets } = await company.must('POST', 'party-scans', { barcode: choirBarcode })
  const outcomes = []
  for (const { ticket_id } of tickets) outcomes.push(outcomeOf(await company.as(company.token, 'POST', 'checkins', { barcode: choirBarcode, ticket_id })))
  company.same('one barcode boards all 50', outcomes, Array(50).fill(200))

  await company.must('PATCH', 'admin/catalog/settings', { values: { 'reminder-hours': 2 } })
  const nextCoach = (await company.legs('MUC', 'SZG', choir.legs[0].departure_id.replace(/.*-(....)(..)/, '$1-$2-')))[0]
  const late = await Party.book(company, 'late@example.org', [{ departure_id: nextCoach.departure_id, from: 'MUC', to: 'SZG', class: 'seat' }], family.slice(0, 1))
  await restartAt(Date.parse(nextCoach.departs_at) - hour)
  await company.becomes('with a shorter notice, a late booking gets its reminder too', () => reminders(late).length, 1)

  await company.must('PUT', 'admin/compensation/scheme', compensationScheme)
  await company.must('POST', `admin/departures/${berg.legs[3].departure_id}/delay`, { minutes: 90 })
  await restartAt(leaves + 5 * 24 * hour)
  const { journeys } = await company.must('GET', `admin/bookings/${berg.id}/compensation`)
  company.same('a late family and its added infants have one claim', journeys.map(({ passengers }) => passengers), [5])

  await company.must('PATCH', 'admin/catalog/settings', { values: { 'identity-documents': 'required' } })
  company.same('tickets by identity document have no boarding pass', [(await choir.booking()).boarding_pass, outcomeOf(await choir.call('GET', `bookings/${choir.id}/boarding-pass.svg`))], [undefined, 'unknown_ticket'])
  await company.stop()
  removeClockFiles(company.server.process.pid)
  removeFolder(folder)
}
