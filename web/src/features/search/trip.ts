// What the passenger searches for, and its form in the address of the results page.
import type { LocationQuery, LocationQueryRaw } from 'vue-router'
import type { JourneyQuery, Settings } from '@/api/types'
import { oldestChild, withinLimits, type SearchParty } from './party'

export type TimeMode = 'depart_after' | 'arrive_by'

export interface When {
  date: string // of arrival, when there is a time to arrive by
  mode: TimeMode
  time: string // HH:MM, or empty for the whole day
}

export interface Trip {
  from: string
  to: string
  outward: When
  inbound?: When
  party: SearchParty
  changes: boolean
}

const changesMax = 4

export const wholeDay = (date: string): When => ({ date, mode: 'depart_after', time: '' })
export const isArriveBy = ({ mode, time }: When): boolean => mode === 'arrive_by' && time !== ''

const text = (value: LocationQuery[string] | undefined): string => [value].flat()[0] ?? ''
const isDate = (value: string): boolean => /^\d{4}-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value))
const isTime = (value: string): boolean => /^([01]\d|2[0-3]):[0-5]\d$/.test(value)

function readWhen(query: LocationQuery, prefix: string): When | undefined {
  const date = text(query[`${prefix}date`])
  if (!isDate(date)) return undefined
  const mode = (['arrive_by', 'depart_after'] as const).find((each) => isTime(text(query[prefix + each])))
  return mode ? { date, mode, time: text(query[prefix + mode]) } : wholeDay(date)
}

// Addresses of earlier releases have `passengers` for `adults`. Ages from the website's search box come as they were typed.
function readParty(query: LocationQuery): SearchParty {
  const count = (name: string): number => Math.trunc(Number(text(query[name]))) || 0
  const childAges = text(query['children']).split(/[\s,，、]+/).filter((age) => /^\d+$/.test(age)).map((age) => Math.min(Number(age), oldestChild))
  const codes = (name: string): string[] | undefined => (text(query[name]) ? text(query[name]).split(',').filter(Boolean) : undefined)
  return { adults: 'adults' in query ? count('adults') : count('passengers') || 1, childAges, infants: count('infants'), others: codes('types'), extras: codes('extras') }
}

// A value that makes no sense gives way to its default.
export function readTrip(query: LocationQuery, settings: Settings): Trip {
  const { today, legs_max } = settings
  return {
    from: text(query['from']),
    to: text(query['to']),
    outward: readWhen(query, '') ?? wholeDay(today),
    inbound: legs_max > 1 ? readWhen(query, 'return_') : undefined,
    party: withinLimits(readParty(query), settings),
    changes: 'changes' in query,
  }
}

function whenParameters(when: When | undefined, prefix: string): LocationQueryRaw {
  const timeFor = (mode: TimeMode): string | undefined => (when?.mode === mode && when.time) || undefined
  return { [`${prefix}date`]: when?.date, [`${prefix}depart_after`]: timeFor('depart_after'), [`${prefix}arrive_by`]: timeFor('arrive_by') }
}

// Defaults are present as undefined, so that spreading this over an address removes their old values.
export function tripParameters({ from, to, outward, inbound, party, changes }: Trip): LocationQueryRaw {
  return {
    from,
    to,
    ...whenParameters(outward, ''),
    ...whenParameters(inbound, 'return_'),
    passengers: undefined,
    adults: party.adults === 1 ? undefined : party.adults,
    children: party.childAges.join() || undefined,
    infants: party.infants || undefined,
    types: party.others?.join() || undefined,
    extras: party.extras?.join() || undefined,
    changes: changes ? '1' : undefined,
  }
}

// `party` is the text of the checked party.
function journeyQuery(trip: Trip, { date, mode, time }: When, legsLeft: number, party?: string): JourneyQuery {
  const changes = trip.changes ? Math.min(changesMax, legsLeft - 1) : 0
  return { from: trip.from, to: trip.to, date, ...(party ? { party } : { passengers: 1 }), ...(changes > 0 && { changes }), ...(time && { [mode]: time }) }
}

// Both directions go into one order, so the outward journey leaves a leg for the return.
export const outwardQuery = (trip: Trip, legsMax: number, party?: string): JourneyQuery => journeyQuery(trip, trip.outward, legsMax - (trip.inbound ? 1 : 0), party)

export const inboundQuery = (trip: Trip, inbound: When, legsLeft: number, party?: string): JourneyQuery =>
  journeyQuery({ ...trip, from: trip.to, to: trip.from }, inbound, legsLeft, party)
