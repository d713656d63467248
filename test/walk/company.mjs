// The coach company of the walk: its timetable, products and terms as data, and the feed that tells the server about them.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { runOf } from './notation.mjs'

export const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour
/** Midnight before day 0, in the company's time zone. */
export const epoch = Date.parse('2030-03-04T00:00:00+08:00')
export const dateOf = (dayNumber) => new Date(epoch + 8 * hour + dayNumber * day).toISOString().slice(0, 10)
export const monthOf = (dayNumber) => dateOf(dayNumber).slice(0, 7)
export const dayOf = (time) => Math.floor((time - epoch) / day)

export const seatClass = 'second'
export const seats = ['1A', '1B', '1C', '1D', '2A', '2B', '2C', '2D']
/** The vehicle that can take over on the way has only the first row. */
export const spareSeats = seats.slice(0, 4)
export const connectionMinutes = 10
export const presaleDays = 30
export const feeFreeDelayMinutes = 60

const kilometres = { ALD: 0, BIR: 70, CED: 160, DAM: 290, ELM: 200 }
export const stations = Object.keys(kilometres)
export const distance = (from, to) => Math.abs(kilometres[from] - kilometres[to])

export const homeCountry = 'DE'
/** The main line runs through three countries. Only its first border has a known place. */
export const borders = {
  countries: [{ code: 'AT', stations: ['CED'] }, { code: 'SK', stations: ['DAM'] }],
  crossings: [{ between: ['BIR', 'CED'], km: { DE: 20, AT: 70 } }],
}
export const firstTaxRules = [
  { permille: 190 },
  { permille: 70, up_to_km: 80 },
  { permille: 190, products: ['bicycle'] },
  { permille: 70, products: ['rides'] },
  { permille: 100, country: 'AT' },
  { permille: 200, country: 'AT', products: ['bicycle'] },
  { permille: 230, country: 'SK' },
  { permille: 0, country: 'SK', cross_border: true },
].map((rule) => ({ from: '2020-01-01', ...rule }))
export const invoiceSettings = {
  'seller-name': 'Walk Coaches', 'seller-tax-number': 'DE111111111', 'seller-address': 'Bahnhofstraße 1, 94032 Passau', 'seller-country': homeCountry,
  'seller-iban': 'DE89 3704 0044 0532 0130 00', 'tax-rates': firstTaxRules, 'station-countries': borders.countries, 'border-crossings': borders.crossings,
}

const calls = (first, ...stops) => stops.map((station, i) => ({ station, minutes: (first + i) * 60 }))
/** A main line and a branch from BIR. Every service runs daily. */
export const feedServices = {
  11: calls(7, 'ALD', 'BIR', 'CED', 'DAM'),
  13: calls(9, 'ALD', 'BIR', 'CED', 'DAM'),
  15: calls(11, 'ALD', 'BIR', 'CED', 'DAM'),
  12: calls(13, 'DAM', 'CED', 'BIR', 'ALD'),
  14: calls(17, 'DAM', 'CED', 'BIR', 'ALD'),
  21: calls(8.5, 'BIR', 'ELM'),
  23: calls(12.5, 'BIR', 'ELM'),
  22: calls(13.5, 'ELM', 'BIR'),
  24: calls(17.5, 'ELM', 'BIR'),
}
/** It runs only on the days for which the dispatcher has copied another service. */
export const extraService = { number: '17', copyOf: '13' }
/** Each runs only on a day on which it relieves a coach of the main line at its first stop. */
export const reliefServices = { 18: calls(0, 'BIR', 'CED', 'DAM'), 19: calls(0, 'CED', 'DAM'), 16: calls(0, 'CED', 'BIR', 'ALD'), 10: calls(0, 'BIR', 'ALD') }
export const services = { ...feedServices, ...reliefServices, [extraService.number]: calls(15, 'ALD', 'BIR', 'CED', 'DAM') }
const lineOf = (service) => (service.startsWith('1') ? 'main' : 'branch')
/** A second driver has some services, so that it shows if assignments end up on other coaches. */
export const driversOf = (service) => (['11', '14', '23'].includes(service) ? ['driver', 'relief'] : ['driver'])
/** Its last seats are kept for the counter. */
export const counterQuota = { service: '15', percent: 25 }

export const types = { adult: 100, child: 50, companion: 0 }

/** `refund` lists [hours left, fee percent]; `change` is a percentage of the old price. */
export const fares = {
  saver: { product: { percent: 60, capacity: 3, discounts: false }, refund: [], change: 50 },
  standard: { product: { percent: 100, default: true }, refund: [[24, 10], [0, 50]], change: 10 },
  flex: { product: { percent: 130 }, refund: [[0, 0]], change: 0 },
  resident: { product: { percent: 50, channels: ['counter'] }, refund: [[0, 20]], change: 0 },
}
export const extras = {
  bicycle: { category: 'bicycle', amount: 900, capacity: 2 },
  wheelchair: { category: 'wheelchair', amount: 0, capacity: 1, seats: [seats[0]] },
  seat: { category: 'seat_choice', amount: 200 },
}
export const pass = {
  code: 'rides', refund: [[0, 0]], change: 0,
  product: { amount: 6000, rides: 5, valid_days: 30, without_reservation: true, numbers: ['1#'], kinds: ['line:main'], stations: ['ALD', 'BIR', 'CED'] },
}
/** The kilometres of a ride that the pass pays for. It ends one stop short of the main line's end. */
export const passDistance = ({ service, from, to }) => (service.startsWith('1') ? distance(...[from, to].map((stop) => (stop === 'DAM' ? 'CED' : stop))) : 0)
export const discounts = { returnPercent: 10, groupSize: 3, groupPercent: 25 }
export const promoCodes = {
  TENTH: { percent_off: 10 },
  FIVER: { amount_off: 500 },
  LARGE: { percent_off: 40, minimum_total: 5000 },
}

export const giftCard = { code: 'gift', amount: 4000 }

/** Passengers have to claim, until a step makes it automatic. */
export const compensationScheme = {
  enabled: true, automatic: false, measured_at: 'arrival', bands: [{ minutes: 15, percent: 25 }, { minutes: 70, percent: 50 }, { minutes: 240, percent: 100 }],
  minimum: 0, claim_days: 90, excused_causes: ['weather'], ignore_announced: false, pass_shares: [],
}

/** Each of these roles has one employee, who is named after it. The administrator is "boss". */
export const roles = ['clerk', 'driver', 'gate', 'dispatcher', 'support', 'finance', 'auditor', 'technician']
/** Low enough to be reached on most days. Other roles may give nothing away, and the boss anything. */
export const dailyLimits = {
  clerk: { goodwill: 0, waiver: 0, cash_transfer: 2000 },
  support: { goodwill: 6000, waiver: 15_000, cash_transfer: 0 },
  finance: { goodwill: 10_000, waiver: 10_000, cash_transfer: 3000 },
}

/** What an import can change: the standard fare of a kilometre, and the minutes by which services are retimed. */
export const firstFeed = { rate: 10, shifts: {} }
/** The feed with the operator's changes. `rates` are by their first day, and `shifts` by service or by departure. */
export const firstEdition = { sourceRates: { 0: firstFeed.rate }, rates: { 0: firstFeed.rate }, scheduled: [], shifts: {} }
export const rateOf = ({ rates }, ride) => Object.entries(rates).findLast(([first]) => first <= ride.day)[1]
export const shiftOf = ({ shifts }, ride) => shifts[runOf(ride)] ?? shifts[ride.service] ?? 0

/** Other labels for the same timetable: the `keys` of services, and the ids and names of `routes`. Swapped ones were another's before. */
export const disguises = {
  keys: {
    usual: (number) => number,
    new: (number) => `trip-${number}`,
    swapped: (number) => Object.keys(feedServices).at(Object.keys(feedServices).indexOf(number) - 1),
  },
  routes: {
    usual: { main: ['main', 'Main Line'], branch: ['branch', 'Branch Line'] },
    new: { main: ['r1', 'Valley Flyer'], branch: ['r2', 'Elm Shuttle'] },
    swapped: { main: ['branch', 'Main Express'], branch: ['main', 'Branch Express'] },
  },
}

const toml = (value) => Array.isArray(value) ? `[${value.map(toml).join(', ')}]`
  : typeof value === 'object' ? `{ ${Object.entries(value).map(([key, each]) => `${key} = ${toml(each)}`).join(', ')} }` : JSON.stringify(value)
export const clockTime = (minutes) => new Date(minutes * minute).toISOString().slice(11, 16)

function ruleSet([code, { refund, change }], i) {
  return [
    `[[set]]\nid = ${10 + i}\nname = "${code}"\nvalid_from = 2020-01-01`,
    code === 'standard' ? '' : `products = ["${code}"]`,
    refund.length ? `refund = ${toml({ tiers: refund.map(([hours, percent]) => ({ at_least: `${hours}h`, percent })) })}` : '',
    `change = ${toml({ times: 'any', boarding_station: 'free', destination: 'free', tiers: [{ at_least: '0h', base: 'old', percent: change }] })}`,
  ].join('\n')
}

/** With `split`, each service is two, and the second begins on that day. */
export function writeFeed(folder, { rate, shifts, keys = 'usual', routes = 'usual', split }) {
  const periods = split ? [['', `daily ${dateOf(0)}..${dateOf(split - 1)}`], ['-next', `daily ${dateOf(split)}..${dateOf(split + 365)}`]] : [['', 'daily']]
  const trips = Object.keys(feedServices).flatMap((number) => periods.map(([suffix, days]) => ({ key: disguises.keys[keys](number) + suffix, number, days })))
  const lines = disguises.routes[routes]
  const products = [
    ...Object.entries(fares).map(([code, { product }]) => ({ code, ...product })),
    ...Object.entries(extras).map(([code, extra]) => ({ code, kind: 'extra', ...extra })),
    { code: pass.code, kind: 'pass', ...pass.product },
    { kind: 'gift_card', ...giftCard },
  ]
  const stops = trips.flatMap(({ key, number }) => services[number].map(({ station, minutes }, i, all) => {
    const time = clockTime(minutes + (shifts[number] ?? 0))
    return [key, i + 1, station, i > 0 ? time : '', i < all.length - 1 ? time : '', distance(all[0].station, station)].join()
  }))
  const files = {
    'network.toml': ['name = "Walk Coaches"', 'currency = "EUR"', 'zone = "Asia/Shanghai"'],
    'stations.csv': ['code,name', ...stations.map((code) => `${code},Stop ${code}`)],
    'services.csv': ['key,numbers,kind,formation,days,route_id', ...trips.map(({ key, number, days }) => `${key},${number},bus,van,${days},${lines[lineOf(number)][0]}`)],
    'routes.csv': ['route_id,long_name,type,agency_name', ...Object.values(lines).map((line) => `${line},3,Walk Coaches`)],
    'stops.csv': ['key,sequence,station,arrive,depart,km', ...stops],
    'rates.csv': ['kind,class,minor_per_1000_km,minimum', `,${seatClass},${rate * 1000},1`],
    'fares.toml': ['rounding_step = 1'],
    'passengers.csv': ['type,percent', ...Object.entries(types).map((row) => row.join())],
    'formations.toml': [
      'default = "van"',
      `class = ${toml([{ code: seatClass, zh: '二等座', en: 'Seat' }])}`,
      `coach = ${toml(Object.entries({ V: seats, S: spareSeats }).map(([type, all]) => ({ type, blocks: [{ class: seatClass, letters: 'AB-CD', rows: all.length / 4 }] })))}`,
      `formation = ${toml([{ name: 'van', coaches: ['V'] }, { name: 'spare', coaches: ['S'] }])}`,
    ],
    'quotas.toml': [
      'channels = ["web", "counter", "agency"]',
      `plan = ${toml([{ name: 'counter', version: 1, number: counterQuota.service, protect: [{ channels: ['counter'], percent: counterQuota.percent }] }])}`,
    ],
    // A hold ends between the times to which the clock moves, so that no deadline passes in the middle of a step.
    'selling.toml': [
      'identity-documents = "optional"', 'guest-checkout = "on"', 'vouchers = "on"', 'children = "alone"', 'hold-seconds = 750',
      'boarding-passes = "on"', 'name-changes = "buyer"', 'reminder-hours = 3',
      `presale-days = ${presaleDays}`, 'passengers-per-order = 8', 'unpaid-orders-per-account = 1000', 'open-orders-per-account = 100000',
      `change-minutes = ${connectionMinutes}`, `connection-minutes = ${connectionMinutes}`, `fee-free-delay-minutes = ${feeFreeDelayMinutes}`,
    ],
    'products.toml': [
      `product = ${toml(products.map((product) => ({ name_en: product.code, ...product })))}`,
      `discounts = ${toml({ return_percent: discounts.returnPercent, group: [{ passengers_min: discounts.groupSize, percent: discounts.groupPercent }] })}`,
    ],
    'rules.toml': Object.entries({ ...fares, [pass.code]: pass }).map(ruleSet),
  }
  mkdirSync(folder, { recursive: true })
  for (const [name, rows] of Object.entries(files)) writeFileSync(join(folder, name), `${rows.join('\n')}\n`)
}
