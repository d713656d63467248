// The task form's values, and their conversion from and to a task of the API.
import type { TaskType } from '@/agency/shared/tasks'
import type { Kind, Order } from './api'

const airSegmentFields = ['from', 'to', 'date', 'airline', 'flight', 'cabin'] as const
const railSegmentFields = ['from', 'to', 'date', 'train', 'class'] as const
const railPassengerFields = ['name', 'idType', 'idNo'] as const
const airPassengerFields = [...railPassengerFields, 'type', 'birthday', 'gender', 'nationality', 'idExpiry', 'phone', 'ticketNo'] as const

export type Segment = Record<(typeof airSegmentFields | typeof railSegmentFields)[number], string>
// `railType` is the operator's code; empty lets the host choose by the identity number.
export type Passenger = Record<(typeof airPassengerFields)[number] | 'railType', string> & { extras: string[] }
export type TerminalMode = 'auto' | 'one' | 'any' | 'all' | 'group'

export interface Draft {
  type: TaskType
  kind: Kind
  // The office that does the work; empty for any of this kind.
  office: string
  segments: Segment[]
  passengers: Passenger[]
  contact: string
  pnr: string
  // Whether a rail cancel_pnr refunds issued tickets.
  refund: boolean
  product: string
  promoCode: string
  // The place of the ride that a change replaces.
  segment: string
  maxFare: string
  // The `maxFare` of a change, which is for the difference only.
  surchargeMax: string
  // The `maxFare` of a search. It is for one seat, so it must not become the limit of a ticketing.
  seatFareMax: string
  trainTypes: string
  // The office that authorize_pnr lets in.
  grantee: string
  extra: string
  priority: string
  mode: TerminalMode
  terminals: string[]
  group: string
}

export const limits = { air: { segments: 16, passengers: 99 }, rail: { segments: 1, passengers: 9 } } as const

export const hasTrip = (type: TaskType): boolean => type === 'query_av' || type === 'book_pnr' || type === 'change_ticket'
export const hasPnr = (type: TaskType): boolean => type !== 'query_av' && type !== 'book_pnr'
export const takesSeats = (type: TaskType): boolean => type === 'book_pnr' || type === 'change_ticket'
export const hasPassengers = (type: TaskType): boolean => type === 'book_pnr' || type === 'cancel_passenger'
export const mayRefund = ({ type, kind }: Draft): boolean => type === 'cancel_pnr' && kind === 'rail'
export const namesTerminals = (mode: TerminalMode): boolean => mode === 'one' || mode === 'any' || mode === 'all'
// In authorize_pnr the parameter `office` is the grantee, so it cannot choose who does the work.
export const workingOffice = ({ type, office }: Draft): string => (type === 'authorize_pnr' ? '' : office)
// A code as it is typed: in small or full-width letters, or with spaces.
export const asCode = (typed: string): string => typed.normalize('NFKC').replace(/\s/g, '').toUpperCase()

export function fareLimit({ type, maxFare, seatFareMax, surchargeMax }: Draft): string {
  if (type === 'change_ticket') return surchargeMax
  if (type === 'query_av') return seatFareMax
  return type === 'issue_ticket' ? maxFare : ''
}

const textOf = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? String(value) : '')
const pick = <Name extends string>(names: readonly Name[], from: unknown): Record<Name, string> =>
  Object.fromEntries(names.map((name) => [name, textOf((from as Record<string, unknown> | null)?.[name])])) as Record<Name, string>
const filled = (values: Record<string, string>): Record<string, string> =>
  Object.fromEntries(Object.entries(values).flatMap(([name, value]) => (value.trim() ? [[name, value.trim()]] : [])))

export function segmentFrom(values: unknown): Segment {
  const segment = pick([...airSegmentFields, ...railSegmentFields], values)
  // The flight number has the airline, and a second copy would contradict it after an edit.
  return segment.flight.startsWith(segment.airline) ? { ...segment, airline: '' } : segment
}

export function passengerFrom(values: unknown): Passenger {
  const passenger = pick(airPassengerFields, values)
  const extras = (values as { extras?: unknown } | null)?.extras
  const railType = passenger.type.replace(/^ADT$/, 'ADULT').replace(/^CHD$/, 'CHILD')
  return { ...passenger, type: passenger.type || 'ADT', railType, idType: passenger.idType || 'NI', extras: Array.isArray(extras) ? extras.map(textOf) : [] }
}

// The kind that a task's parameters are for. Those about a PNR need not say.
export function kindOf({ type, params }: Pick<Order, 'type' | 'params'>): Kind | undefined {
  if (params['kind'] === 'air' || params['kind'] === 'rail') return params['kind']
  if (!hasTrip(type)) return undefined
  return ['segments', 'flight', 'airline', 'cabin'].some((name) => name in params) ? 'air' : 'rail'
}

function modeOf({ terminals = [], for_each: forEach, group }: Order): TerminalMode {
  if (terminals.length > 1) return forEach ? 'all' : 'any'
  if (terminals.length === 1) return 'one'
  return group ? 'group' : 'auto'
}

export function draftFrom(order: Order, defaultKind: Kind): Draft {
  const { type, params } = order
  const { office, maxFare, ...texts } = pick(['office', 'contact', 'pnr', 'maxFare', 'trainTypes', 'product', 'promoCode', 'segment'], params)
  const list = (name: string, otherwise: unknown): unknown[] => (Array.isArray(params[name]) && params[name].length ? params[name] : [otherwise])
  return {
    type,
    kind: kindOf(order) ?? defaultKind,
    office: type === 'authorize_pnr' ? '' : office,
    grantee: type === 'authorize_pnr' ? office : '',
    ...texts,
    refund: params['refund'] === true,
    maxFare: type === 'query_av' || type === 'change_ticket' ? '' : maxFare,
    surchargeMax: type === 'change_ticket' ? maxFare : '',
    seatFareMax: type === 'query_av' ? maxFare : '',
    segments: list('segments', params).map(segmentFrom),
    passengers: list('passengers', {}).map(passengerFrom),
    extra: params['extra'] ? JSON.stringify(params['extra'], null, 2) : '',
    priority: String(order.priority ?? 3),
    mode: modeOf(order),
    terminals: [...(order.terminals ?? [])],
    group: order.group ?? '',
  }
}

function tripParams({ kind, segments }: Draft): Record<string, unknown> {
  const coded = segments.map((each) => ({ ...each, from: asCode(each.from), to: asCode(each.to), airline: asCode(each.airline), flight: asCode(each.flight), train: asCode(each.train) }))
  return kind === 'air' ? { segments: coded.map((each) => filled(pick(airSegmentFields, each))) } : filled(pick(railSegmentFields, coded[0]))
}

function passengerParams({ kind, type }: Draft, { railType, extras, ...passenger }: Passenger): Record<string, unknown> {
  const isBooking = type === 'book_pnr'
  const known = { ...passenger, idType: passenger.idNo.trim() && passenger.idType, type: isBooking ? passenger.type : '' }
  if (kind === 'air') return filled(known)
  return { ...filled({ ...pick(railPassengerFields, known), type: isBooking ? railType : '' }), ...(isBooking && extras.length > 0 && { extras: [...extras] }) }
}

// A change without names is for everybody.
function changeParams({ passengers, segment }: Draft): Record<string, unknown> {
  const named = passengers.flatMap(({ name }) => (name.trim() ? [{ name: name.trim() }] : []))
  return { ...(named.length > 0 && { passengers: named }), ...filled({ segment: asCode(segment) }) }
}

// The task of a draft that has no errors.
export function orderOf(draft: Draft): Order {
  const { type, kind, mode } = draft
  const params = {
    kind,
    ...(hasPnr(type) && { pnr: asCode(draft.pnr) }),
    ...(mayRefund(draft) && draft.refund && { refund: true }),
    ...(hasTrip(type) && tripParams(draft)),
    ...(type === 'change_ticket' && changeParams(draft)),
    ...(hasPassengers(type) && { passengers: draft.passengers.map((each) => passengerParams(draft, each)) }),
    ...filled({
      contact: type === 'book_pnr' ? draft.contact : '',
      maxFare: asCode(fareLimit(draft)),
      trainTypes: kind === 'rail' && !hasPnr(type) ? draft.trainTypes : '',
      product: kind === 'rail' && takesSeats(type) ? draft.product : '',
      promoCode: kind === 'rail' && type === 'book_pnr' ? asCode(draft.promoCode) : '',
      office: type === 'authorize_pnr' ? asCode(draft.grantee) : draft.office,
    }),
    ...(kind === 'air' && draft.extra.trim() !== '' && { extra: JSON.parse(draft.extra) as unknown }),
  }
  return {
    type,
    params,
    priority: Number(draft.priority),
    ...(namesTerminals(mode) && { terminals: [...draft.terminals] }),
    ...(mode === 'all' && { for_each: true }),
    ...(mode === 'group' && { group: draft.group }),
  }
}
