// The booking and the tickets in a result.
import { ledger } from '../../shared/ledgerMoney'
import { Fields, isObject, isText, unwrapped, type JsonObject } from './resultShape'
import { tripOf, type Trip } from './trips'

// A passenger, a ticket, or both.
export interface Ticket {
  name: string
  number: string
  status: string
  trip?: Trip
  rest: JsonObject
}

export interface Booking {
  pnr: string
  status: string
  // Amounts and the time limit, by their keys.
  figures: Record<string, string>
  currency: string
  tickets: Ticket[]
  rest: unknown
}

const isTicketNumber = (value: unknown): boolean => isText(value) && /\d{6}/.test(String(value))
const listOf = (value: unknown): unknown[] => [value ?? []].flat()

function ticketOf(object: JsonObject): Ticket {
  const fields = new Fields(object)
  const known = { name: fields.text('name'), number: fields.text('ticketno') || fields.text('number', isTicketNumber), status: fields.text('status') }
  const fare = fields.take('fare')
  const trip = tripOf(fields.rest)
  return { ...known, trip, rest: { ...(trip?.rest ?? fields.rest), ...(fare !== undefined && { fare }) } }
}

function takeTickets(fields: Fields): Ticket[] {
  const areTickets = (value: unknown): boolean => listOf(value).every((each) => isObject(each) || isTicketNumber(each))
  return listOf(fields.take('tickets', areTickets) ?? fields.take('ticketno', areTickets)).flatMap((each) => {
    if (!isObject(each)) return String(each).split(/\s*[,;，]\s*/).filter(Boolean).map((number) => ticketOf({ number }))
    const ticket = ticketOf(each)
    const isByName = !ticket.number && Object.values(each).every(isTicketNumber)
    return isByName ? Object.entries(each).map(([name, number]) => ticketOf({ name, number })) : [ticket]
  })
}

// A passenger's details go on their tickets only if the name leaves no doubt.
function withPassengers(tickets: Ticket[], passengers: Ticket[]): Ticket[] {
  const apart = passengers.filter((passenger) => {
    const isUnique = passenger.name !== '' && passengers.filter(({ name }) => name === passenger.name).length === 1
    const own = tickets.filter(({ name, number }) => (passenger.number ? number === passenger.number : isUnique && name === passenger.name))
    for (const ticket of own) {
      Object.assign(ticket, { name: passenger.name || ticket.name, status: ticket.status || passenger.status, trip: ticket.trip ?? passenger.trip, rest: { ...passenger.rest, ...ticket.rest } })
    }
    return own.length === 0
  })
  return [...apart, ...tickets]
}

export function bookingOf(result: unknown): Booking {
  const value = unwrapped(result)
  const isTicketList = Array.isArray(value) && value.every((each) => (isObject(each) ? ticketOf(each).number : isText(each) && /^\d{3}-?\d{10}$/.test(String(each))))
  const object = isTicketList ? { tickets: value } : value
  const fields = new Fields(isObject(object) ? object : {})
  const pnr = fields.text('pnr')
  const passengers = listOf(fields.take('passengers', (list) => listOf(list).every((each) => isObject(each) || typeof each === 'string')))
  const tickets = withPassengers(takeTickets(fields), passengers.map((each) => ticketOf(isObject(each) ? each : { name: each })))
  // The fare of a lone flight belongs to its row.
  const names = !pnr && tripOf(fields.rest) ? [] : ['fare', 'tax', 'total', 'topay', 'fee', 'refund', 'credited', 'timelimit']
  const figures = Object.fromEntries(names.map((name) => [name, fields.text(name)] as const).filter(([, text]) => text))
  if (figures['total'] === figures['fare']) delete figures['total']
  const lines = fields.take('elements', (list) => Array.isArray(list) && list.every((each) => isObject(each) && typeof each['text'] === 'string')) as JsonObject[] | undefined
  const elements = lines?.map(({ text }, index) => `${String(index + 1).padStart(2)}.${text}\n`).join('')
  return {
    pnr, figures, tickets, status: pnr && fields.text('status'), currency: fields.text('currency') || ledger.currency,
    rest: isObject(object) ? { ...fields.rest, ...(elements && { elements }) } : value,
  }
}
