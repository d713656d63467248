// Flights and trains in a result: the rows of an availability, or the segments of a booking.
import { offerName } from './offerName'
import { Fields, isEmpty, isObject, isScalar, isText, type JsonObject } from './resultShape'

// One of the operator's fares for a class.
export interface Fare {
  product: string
  name: unknown
  name_en: unknown
  price: string
  free?: number
  refundable?: boolean
  changeable?: boolean
}

export interface Cabin {
  code: string
  // A count, or a host's sign such as A.
  seats: string
  fare: string
  fares?: Fare[]
  rest: JsonObject
}

export interface Trip {
  isTrain: boolean
  number: string
  from: string
  to: string
  date: string
  departs: string
  arrives: string
  // Of the seats in a booking.
  status: string
  // Of the train, unless it runs as planned.
  disruption?: 'delayed' | 'cancelled' | 'closed'
  delayMinutes: number
  expected: string[]
  cabins: Cabin[]
  rest: JsonObject
}

const timePattern = /^(?:(\d{4}-\d\d-\d\d)[T ])?(\d\d?):?(\d\d)(?::\d\d(?:\.\d+)?)?\s*(?:(\+\d)|(Z)|[+-]\d\d:?\d\d)?$/
const isTime = (value: unknown): boolean => isText(value) && timePattern.test(String(value))
const isSigns = (value: unknown): value is string => typeof value === 'string' && /^(?:[A-Z\d]:?(?:\d+|[A-Z])(?:[ ,]+|$))+$/.test(value.trim())

// The time as the terminal wrote it, which is local. One on a later day than `since` ends in +1.
function timeOf(text: string, since = ''): { day: string; clock: string } {
  const [, day = '', hours, minutes, shift = '', utc] = timePattern.exec(text) ?? []
  if (!hours) return { day, clock: text }
  const days = (Date.parse(day) - Date.parse(since)) / 86_400_000
  return { day, clock: `${hours.padStart(2, '0')}:${minutes}${utc ? ' UTC' : ''}${days > 0 ? `+${days}` : shift}` }
}

function cabinOf(fields: Fields, name = ''): Cabin {
  const letter = fields.text('letter')
  const code = name || fields.text('cabin') || fields.text('class') || fields.text('code') || fields.text('name')
  fields.take('standing', (count) => count === 0)
  const fares = fields.take('fares', (list) => Array.isArray(list) && list.every((each) => isObject(each) && 'product' in each && isText(each['price']))) as Fare[] | undefined
  return { code: letter || code, fares, seats: fields.text('seats') || fields.text('count') || fields.text('seat'), fare: fields.text('fare'), rest: fields.rest }
}

// From "F2 YA", {"Y": 9}, {"Y": {"seats": 9}}, or a list of objects.
function cabinsIn(value: unknown): Cabin[] {
  if (isEmpty(value)) return []
  if (Array.isArray(value)) return value.flatMap(cabinsIn)
  if (isSigns(value)) return value.split(/[ ,]+/).filter(Boolean).map((sign) => cabinOf(new Fields({ seats: sign.slice(1).replace(':', '') }), sign[0]))
  if (!isObject(value)) return [cabinOf(new Fields({}), String(value))]
  const one = cabinOf(new Fields(value))
  return one.code || one.seats || one.fare ? [one] : Object.entries(value).map(([code, each]) => cabinOf(new Fields(isObject(each) ? each : { seats: each }), code))
}

function takeCabins(fields: Fields): Cabin[] {
  const listed = fields.take('cabins')
    ?? fields.take('seats', (value) => [value].flat().every(isObject) || (isSigns(value) && /^[A-Z]/.test(value)))
    ?? fields.take('cabin', (value) => !isScalar(value) || (isSigns(value) && value.length > 2))
  if (listed !== undefined) return cabinsIn(listed)
  const [code, seats, fare] = [fields.text('cabin') || fields.text('class'), fields.text('seats'), fields.text('fare')]
  return code || seats || fare ? [{ code, seats, fare, rest: {} }] : []
}

// Of this server's host, which says some things twice: as fields, and as lines of its screen.
function takeRailDetails(fields: Fields): JsonObject {
  fields.take('feefree', (isFree) => isFree === false)
  fields.take('segment')
  fields.take('people', () => 'names' in fields.rest)
  const code = fields.text('product')
  const product = offerName({ name: fields.text('productname'), name_en: fields.text('productnameen') }) || code
  const changes = [fields.take('changes') ?? []].flat().filter((line) => !/^(TRAIN CANCELLED|DELAYED|PLATFORM|REFUND OR CHANGE)/.test(String(line)))
  return { ...(product && { product }), ...(changes.length > 0 && { changes }) }
}

export function tripOf(value: unknown): Trip | undefined {
  if (!isObject(value)) return undefined
  const fields = new Fields(value)
  const train = fields.text('train')
  const number = train || fields.text('flight')
  if (!number) return undefined
  const airline = fields.text('airline', (code) => typeof code === 'string' && /^\w\w$/.test(code) && (number.startsWith(code) || /^\d+$/.test(number)))
  // `dep` and `arrival` are places to some programs, and times to others.
  const departs = timeOf(fields.text('departs') || fields.text('from', isTime))
  const date = fields.text('date') || departs.day
  const arrives = timeOf(fields.text('arrives') || fields.text('to', isTime), date)
  for (const internal of ['line', 'departureid', 'ticketid', 'ticketids']) fields.take(internal)
  fields.take('stops', (count) => count === 0)
  const running = train ? fields.text('status', (state) => typeof state === 'string' && /^(on_time|delayed|cancelled|closed)$/.test(state)) : ''
  const disruption = (['delayed', 'cancelled', 'closed'] as const).find((each) => each === running)
  const delayMinutes = Number(fields.take('delayminutes', Number.isInteger) ?? 0)
  const expected = ['expecteddepartsat', 'expectedarrivesat'].map((name) => timeOf(fields.text(name, isTime), date).clock).filter(Boolean)
  const details = running ? takeRailDetails(fields) : {}
  const cabins = takeCabins(fields)
  const seat = fields.take('seats', Array.isArray)
  return {
    isTrain: train !== '', number: number.startsWith(airline) ? number : airline + number, from: fields.text('from'), to: fields.text('to'),
    date, departs: departs.clock, arrives: arrives.clock, status: fields.text('status'), disruption, delayMinutes, expected, cabins, rest: { ...(seat !== undefined && { seat }), ...fields.rest, ...details },
  }
}

export const isOnSale = ({ disruption }: Trip): boolean => disruption !== 'cancelled' && disruption !== 'closed'

// Nothing unless all of the value is flights or trains. Rows that differ only in their cabin become one.
export function tripsOf(value: unknown): Trip[] | undefined {
  const trips = new Map<string, Trip>()
  for (const trip of [value].flat().filter((each) => each !== null).map(tripOf)) {
    if (!trip) return undefined
    const key = JSON.stringify({ ...trip, cabins: undefined })
    trips.set(key, { ...trip, cabins: [...(trips.get(key)?.cabins ?? []), ...trip.cabins] })
  }
  return trips.size ? [...trips.values()] : undefined
}

export const tripsAnywhereIn = (value: unknown): Trip[] => (isScalar(value) ? [] : (tripsOf(value) ?? Object.values(value as object).flatMap(tripsAnywhereIn)))

// A terminal may ignore the `maxFare` and `trainTypes` of a query. A cabin without a fare stays.
export function withinLimits(trips: Trip[], { maxFare, trainTypes }: JsonObject): Trip[] {
  const most = Number(maxFare) || Infinity
  return trips.flatMap((trip) => {
    const isOtherType = trip.isTrain && typeof trainTypes === 'string' && !trainTypes.includes(trip.number.charAt(0).toUpperCase().replace(/\d/, '0'))
    const cabins = trip.cabins.filter(({ fare, fares }) => !(Number(fare.replace(/[\p{Sc},元]|[A-Z]{3}/gu, '')) > most) || fares?.some(({ price }) => Number(price) <= most))
    return isOtherType || (trip.cabins.length > 0 && cabins.length === 0) ? [] : [{ ...trip, cabins }]
  })
}
