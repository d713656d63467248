// Breakdowns of the walk's company, whose coach 11 leaves ALD at 07:00 and calls at BIR, CED and DAM on the hours after.
import { join } from 'node:path'
import { dateOf, epoch, hour, minute } from '../walk/company.mjs'
import { parseRide } from '../walk/notation.mjs'
import { emailOf } from '../walk/people.mjs'
import { Stage, until } from '../walk/stage.mjs'
import { attempt, World } from '../walk/world.mjs'
import { lost } from './grpc-client.mjs'
import { draw, read } from './tickets.mjs'

export const title = 'breakdown: passengers go on from where they are, with the barcode that they have'

const time = (hours, minutes) => epoch + hours * hour + minutes * minute
const clock = (hours, minutes) => new Date(time(hours, minutes)).toISOString()

class Company extends World {
  id = (run) => this.departureId(parseRide(run))

  async buy(buyer, ride, people = 1) {
    const passengers = Array.from({ length: people }, (_, i) => ({ name: `${buyer} ${'ABCD'[i]}` }))
    const { order_id: order } = await this.call(buyer, 'POST', 'orders', { legs: [this.leg(parseRide(ride))], passengers })
    await this.call(buyer, 'POST', `orders/${order}/payments`, { method: 'balance' })
    return order
  }

  async barcode(buyer, order) {
    const { text } = await this.stage.http.call('GET', `/api/v1/orders/${order}/tickets/1/qr.svg`, { token: await this.stage.token(buyer) })
    return read(draw(text, join(this.stage.folder, 'qr.pgm')))[0]
  }

  settled = (run) => until('the passengers to be settled', async () => (await this.call('dispatcher', 'GET', `admin/departures/${this.id(run)}`)).settled)

  async breakDown(run, body) {
    const outcome = await attempt(this.call('dispatcher', 'POST', `admin/departures/${this.id(run)}/breakdown`, body))
    await this.settled(run)
    return outcome
  }

  async legs(order) {
    const { journeys } = await this.call('boss', 'GET', `admin/bookings/${order}`)
    return journeys[0].legs.map(({ service, from, to, state }) => `${service} ${from.code}-${to.code}${state === 'valid' ? '' : '!'}`).join()
  }

  async lastEmail(buyer, subject) {
    const last = () => this.stage.mailbox.to(emailOf(buyer)).at(-1)
    await until(`an email about ${subject}`, () => last()?.subject.includes(subject))
    return last().text.replaceAll(/\s+/g, ' ')
  }

  services = async () => (await this.call('dispatcher', 'GET', `admin/departures?date=${dateOf(0)}`)).departures.map(({ service }) => service).join()
}

async function reliefCoach(check, company) {
  const [ann, bob, cyd] = [await company.buy('ann', '11@0 ALD-DAM'), await company.buy('bob', '11@0 ALD-BIR'), await company.buy('cyd', '11@0 CED-DAM')]
  const barcode = await company.barcode('ann', ann)
  await company.stage.restartAt(time(8, 11), 'stop')
  const request = { at: 'BIR', remedy: 'relief', continues_at: clock(8, 40), drivers: ['relief'] }
  const before = await company.services()
  for (const [change, code, field] of [
    [{ at: 'ELM' }, 'not_served', 'at'], [{ at: 'DAM' }, 'not_served', 'at'], [{ continues_at: clock(8, 0) }, 'invalid_field', 'continues_at'],
    [{ continues_at: undefined }, 'invalid_field', 'continues_at'], [{ formation: 'tram' }, 'unknown_formation', 'formation'],
    [{ drivers: ['clerk'] }, 'not_a_driver', 'drivers'], [{ move_to: [company.id('11@0')] }, 'unknown_departure', 'move_to'],
    [{ at: 'CED' }, 'invalid_field', 'continues_at'], [{ remedy: 'swap', reached: false }, 'invalid_field', 'reached'],
  ]) {
    const { refusal } = await company.breakDown('11@0', { ...request, ...change })
    check(`${JSON.stringify(change)} is refused as ${code}`, refusal?.message.includes(`${code} ${field}`), refusal?.message)
  }
  check('a refused request changes nothing', await company.services() === before && await company.legs(ann) === '11 ALD-DAM')

  const { answer: { relief_id: relief } } = await company.breakDown('11@0', request)
  const journeys = [await company.legs(ann), await company.legs(bob), await company.legs(cyd)]
  check('only what is not travelled moves to the relief coach', String(journeys) === '11 ALD-BIR,11R BIR-DAM,11 ALD-BIR,11R CED-DAM', journeys)
  const list = await company.call('relief', 'GET', `admin/driver/departures/${relief}`)
  const boarding = list.passengers.map(({ from }) => list.stops[from].station.code).sort()
  check('its driver expects them where they wait', String(boarding) === 'BIR,CED', boarding)
  const text = await company.lastEmail('ann', 'change at Stop BIR')
  const moves = async () => (await company.call('driver', 'GET', `admin/driver/departures/${company.id('11@0')}`)).displaced.map(({ moved_to: to }) => `${to?.service} ${to?.from.code} ${to?.departs_at.slice(11, 16)}`)
  const told = (await moves()).sort()
  check('the first driver can tell them where to go', String(told) === '11R BIR 08:40,11R CED 09:40', told)
  check('the email names the relief coach, and no void ticket', /11R.*08:40/.test(text) && !text.includes('no longer valid'), text)
  const scan = (id) => attempt(company.call('gate', 'POST', 'checkins', { barcode, departure_id: id }))
  const scans = [await scan(company.id('13@0')), await scan(relief), await scan(relief)].map(({ answer, refusal }) => answer?.from.code ?? refusal.code)
  check('the printed barcode boards it, once', String(scans) === 'other_departure,BIR,already_checked_in', scans)
  await company.call('driver', 'POST', 'admin/driver/boarding-marks', { ticket_id: `${ann}-1`, action: 'check_in', seen_at: clock(6, 58) })
  const { tickets } = await company.call('gate', 'GET', `admin/departures/${company.id('11@0')}/boarding`)
  check('a check-in that was made offline before counts for the first part', tickets.filter((each) => each.checked_in).length === 1)
  const added = await company.services()
  check('a repeat adds no second coach', (await company.breakDown('11@0', request)).refusal?.code === 'already_cancelled' && await company.services() === added)
}

async function spareVehicle(check, company) {
  const [ann, bob] = [await company.buy('ann', '13@0 ALD-DAM', 4), await company.buy('bob', '13@0 ALD-DAM')]
  await company.stage.restartAt(time(10, 11), 'stop')
  await company.breakDown('13@0', { at: 'BIR', remedy: 'swap', formation: 'spare', continues_at: clock(10, 45), drivers: ['relief'] })
  const journeys = [await company.legs(ann), await company.legs(bob)]
  check('a smaller vehicle takes those who bought first', String(journeys) === '13 ALD-DAM,13 ALD-BIR,13 BIR-DAM!', journeys)
  const { orders } = await company.call('bob', 'GET', `bookings/${bob}`)
  const seats = orders.at(-1).tickets.map(({ place, seat }) => `${place} ${seat || '-'}`)
  check('the rest of the ride names no seat', /^seat \w+,none -$/.test(seats), seats)
  const text = await company.lastEmail('bob', 'only as far as Stop BIR')
  const list = () => company.call('relief', 'GET', `admin/driver/departures/${company.id('13@0')}`)
  await until('the list to follow', async () => (await list()).displaced.some(({ kept }) => kept))
  const { stops, displaced } = await list()
  check('its driver has the new times, and who is left', stops[2].expected_at.includes('11:45') && displaced.length === 1 && displaced[0].kept, JSON.stringify(displaced))
  check('who is left is offered a route from there', /from Stop BIR to Stop DAM.*nothing more to pay/.test(text), text)
  const { journeys: [journey] } = await company.call('bob', 'GET', `bookings/${bob}`)
  const { alternatives: [route] } = await company.call('bob', 'GET', `bookings/${bob}/journeys/${journey.journey_id}/alternatives`)
  check('and it starts there and is free', journey.progress === 'set_down' && route.legs[0].from.code === 'BIR' && route.to_pay.amount === 0)
  await company.breakDown('13@0', { at: 'BIR', remedy: 'relief', continues_at: clock(11, 15), only_unseated: true })
  const later = [await company.legs(ann), await company.legs(bob)]
  check('a relief coach can take only who is left', String(later) === '13 ALD-DAM,13 ALD-BIR,13R BIR-DAM', later)
}

async function noShow(check, company) {
  const [ann, bob] = [await company.buy('ann', '15@0 ALD-DAM'), await company.buy('bob', '15@0 ALD-DAM', 4)]
  await company.stage.restartAt(time(12, 11), 'stop')
  const mark = (ticket, action) => company.call('driver', 'POST', 'admin/driver/boarding-marks', { ticket_id: ticket, action })
  await mark(`${ann}-1`, 'no_show')
  await company.breakDown('15@0', { at: 'BIR', remedy: 'swap', formation: 'spare', continues_at: clock(12, 45) })
  const journeys = [await company.legs(ann), await company.legs(bob)]
  check('a no-show who bought first gets a seat last', String(journeys) === '15 ALD-BIR,15 BIR-DAM!,15 ALD-DAM', journeys)
  const absent = async () => (await company.call('driver', 'GET', `admin/driver/departures/${company.id('15@0')}`)).passengers.filter((each) => each.no_show)
  const marked = await absent()
  check('the mark stays on the divided ticket', marked.length === 1 && marked[0].name === 'ann A', JSON.stringify(marked))
  await mark(marked[0].ticket.ticket_id, 'undo_no_show')
  check('and can be taken back', (await absent()).length === 0)
}

async function commandLine(check, company) {
  const [ann, bob] = [await company.buy('ann', '12@0 DAM-ALD'), await company.buy('bob', '14@0 DAM-ALD')]
  await company.stage.command('departure', 'shorten', company.id('14@0'), '--from', 'DAM', '--to', 'BIR')
  const text = await company.lastEmail('bob', 'No longer stopping')
  check('the email about a shortened coach says where it ends', text.includes('only from Stop DAM to Stop BIR') && await company.legs(bob) === '14 DAM-ALD!', text)
  await company.stage.restartAt(time(14, 11), 'stop')
  await company.stage.command('departure', 'cancel', company.id('12@0'), '--at', 'DAM', '--keep-tickets')
  await company.settled('12@0')
  const refunded = async () => (await company.call('ann', 'GET', `bookings/${ann}`)).money.refunded.amount
  check('a coach that never left keeps whole tickets', await company.legs(ann) === '12 DAM-ALD!' && await refunded() === 0)
  await company.stage.restartAt(time(24 + 16, 1), 'stop')
  await until('the refund', refunded)
  check('which are refunded when it closes', await refunded() === 2900)
}

async function claimByGrpc(check, company) {
  const reference = await company.buy('ann', '24@1 ELM-BIR')
  await company.call('dispatcher', 'POST', `admin/departures/${company.id('24@1')}/delay`, { minutes: 15 })
  await company.stage.restartAt(time(24 + 19, 1), 'stop')
  const token = await company.stage.token('ann')
  const call = (method, request) => company.stage.callGrpc(`Bookings.${method}`, { reference, ...request }, { token })
  const [shown, expected] = [await call('GetCompensation'), await company.call('ann', 'GET', `bookings/${reference}/compensation`)]
  check('gRPC shows all of a late journey', expected.due.amount === 325 && lost(expected, shown.body).length === 0, shown.text)
  check('a claim for another amount is refused', (await call('ClaimCompensation', { due: 324 })).problem?.code === 'quote_outdated')
  check('one for that amount is paid', (await call('ClaimCompensation', { due: 325 })).body?.paid.amount === '325')
}

export async function drill(check) {
  const stage = new Stage()
  try {
    await stage.open()
    await stage.reset()
    const company = new Company(stage)
    await company.call('boss', 'PUT', 'admin/connections/mail', { values: stage.mailbox.settings })
    for (const part of [reliefCoach, spareVehicle, noShow, commandLine, claimByGrpc]) await part(check, company)
    await stage.stop('stop')
    await stage.command('verify')
  } finally {
    stage.close()
  }
}
