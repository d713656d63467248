import type { BoardingTicket, Booking, BookingJourney, ExtraOffer, FareOffer, Job, JourneyLeg, Leg, Letter, LogbookEntry, Me, Notice, Order, OrderCard, OrderLeg, Product, Schemas, SaleEntry, Ticket, TicketAction, TicketActions, WatchJob } from '@/api/types'

// What specs start from; each names only what it is about.
const from = { code: 'VNP', name: '北京南', name_en: 'Beijing South' }
const to = { code: 'AOH', name: '上海虹桥', name_en: 'Shanghai Hongqiao' }
export const yuan = (amount: number) => ({ amount: amount * 100, currency: 'CNY' })

// For vi.setSystemTime.
export const beforeSampleTrip = '2026-12-17T18:00:00+08:00'

export const sampleLeg = (changes: Partial<Leg> = {}): Leg => ({
  departure_id: '24-20261231', service: 'G101', numbers: ['G101'], kind: 'G', from, to, distance_km: 1318, duration_minutes: 325,
  departs_at: '2026-12-31T06:15:00+08:00', arrives_at: '2026-12-31T11:40:00+08:00', status: 'scheduled', sales_closed: false,
  expected_departs_at: '2026-12-31T06:15:00+08:00', expected_arrives_at: '2026-12-31T11:40:00+08:00', ...changes,
})

const onTime = {
  leg: 1, departure_id: '24-20261231', service: 'G101', from, to,
  departs_at: '2026-12-31T06:15:00+08:00', arrives_at: '2026-12-31T11:40:00+08:00',
  expected_departs_at: '2026-12-31T06:15:00+08:00', expected_arrives_at: '2026-12-31T11:40:00+08:00',
}

export const sampleOrderLeg = (changes: Partial<OrderLeg> = {}): OrderLeg => ({ ...onTime, status: 'scheduled', fee_free: false, ...changes })

export const sampleTicket = (n: number, changes: Partial<Ticket> = {}): Ticket => ({
  ticket_id: `abc-${n}`, ...onTime,
  class: 'second', class_name: '二等座', class_name_en: 'Second class', coach: '02', seat: `${n}A`, place: 'seat',
  passenger: { name: `Passenger ${n}`, document_type: 'passport', document_number: 'E1***67', type: 'adult' },
  price: yuan(553), status: 'TICKETED', ...changes,
})

export const sampleOrder = (changes: Partial<Order> = {}): Order => ({
  order_id: 'abc', reference: 'K7QM2XPD', booking_id: 'abc', booking_reference: 'K7QM2XPD',
  status: 'TICKETED', created_at: '2026-12-17T18:00:00+08:00', hold_expires_at: null, refunded: yuan(0),
  total: yuan(553), due: null, replaces: null, legs: [sampleOrderLeg()], tickets: [sampleTicket(1)], waits_for: null, ...changes,
})

export const sampleJourneyLeg = (changes: Partial<JourneyLeg> = {}): JourneyLeg => ({
  ...sampleOrderLeg(), class: 'second', class_name: '二等座', class_name_en: 'Second class', state: 'valid', ticket_ids: ['abc-1'], ...changes,
})

// One train, with a passenger for each ticket.
export const sampleJourney = (changes: Partial<BookingJourney> = {}, tickets = [sampleTicket(1)]): BookingJourney => ({
  journey_id: 'abc-1', from, to, status: 'confirmed', legs: [sampleJourneyLeg({ ticket_ids: tickets.map(({ ticket_id }) => ticket_id) })],
  passengers: tickets.map(({ passenger, place, ticket_id }) => ({ ...passenger, on_lap: place === 'lap', ticket_ids: [ticket_id] })), ...changes,
})

export const refusedAction = (detail: string, code = 'departed'): TicketAction => ({ allowed: false, refusal: { code, detail, detail_zh: detail } })

// Everything is allowed until the ticket is used.
export function sampleActions({ ticket_id, checked_in }: Ticket, changes: Partial<TicketActions> = {}): TicketActions {
  const action = checked_in ? refusedAction('The ticket has been used', 'checked_in') : { allowed: true }
  return { ticket_id, refund: action, change: action, seat: action, extras: action, ...changes }
}

export const sampleBooking = (changes: Partial<Booking> = {}, tickets = [sampleTicket(1)]): Booking => ({
  booking_id: 'abc', reference: 'K7QM2XPD', orders: [sampleOrder({ tickets })], journeys: [sampleJourney({}, tickets)],
  money: { paid: yuan(553), refunded: yuan(0), fees: yuan(0), discount: yuan(0), history: [] },
  actions: tickets.filter(({ status }) => status === 'TICKETED').map((ticket) => sampleActions(ticket)), ...changes,
})

export const sampleNotice = (number: number, changes: Partial<Notice> = {}): Notice => ({
  number, at: '2026-12-17T14:00:00+00:00', kind: 'reseated', order_id: 'abc', new_order_id: null, returned: yuan(0), ...changes,
})

export const sampleJob = (changes: Partial<Job> = {}): Job => ({
  name: 'backup', text_zh: '备份数据', text_en: 'Makes a backup', daily_at: '03:00', paused: false, running: false,
  next_run_at: '2026-12-18T03:00:00+08:00', started_at: null, ended_at: null, outcome: 'never_ran', said: '', ...changes,
})

export const sampleEntry = (changes: Partial<SaleEntry> = {}): SaleEntry => ({
  status: 'waiting', person: '00c0ffee00c0ffee', place: 20, ahead: 9, wait_seconds: 90, let_in_at: null, admission_ends_at: null,
  admission: null, ask_after_ms: 4000, ...changes,
})

export const sampleBoarding = (n: number, changes: Partial<BoardingTicket> = {}): BoardingTicket => ({
  ticket_id: `abc-${n}`, passenger_type: 'adult', departure_id: '24-20261231', service: 'G101',
  departs_at: '2026-12-31T08:00:00+08:00', from, to, class: 'second', name: '二等座', name_en: 'Second class',
  coach: '02', seat: `${n}A`, place: 'seat', checked_in: false, ...changes,
})

export const sampleLogEntry = (number: number, changes: Partial<LogbookEntry> = {}): LogbookEntry => ({
  number, at: '2026-12-17T14:00:00+08:00', who: 'staff', peer: '10.0.0.7', what: 'POST /api/v1/admin/jobs/backup/run', asked: '',
  status: 200, outcome: '{"running":true}', ...changes,
})

export const sampleLetter = (number: number, changes: Partial<Letter> = {}): Letter => ({
  letter_id: String(number), kind: 'order_ticketed', status: 'failed', to: 'l***@example.org', said: '550 no such mailbox', attempts: 1,
  written_at: '2026-12-17T14:00:00+08:00', ended_at: '2026-12-17T14:00:01+08:00', can_retry: true, ...changes,
})

export const sampleMe = (changes: Partial<Me> = {}): Me => ({
  account_id: '00000000000000a1', username: 'wei', email: 'wei@example.org', email_confirmed: true, reached_by: 'email', watch_reached_by: 'email', language: 'en', second_factor: false,
  created_at: '2026-12-01T08:00:00+08:00', ...changes,
})

export const sampleWatchJob = (changes: Partial<WatchJob> = {}): WatchJob => ({
  watch_id: '00c0ffee00c0ffee', status: 'WATCHING', created_at: '2026-12-17T03:00:00+08:00', order_id: null, waitlist_order_id: null,
  unmatched_services: [],
  wish: {
    dates: ['2026-12-24', '2026-12-25'], classes: ['second'],
    ways: [{ from: 'VNP', to: 'AOH', from_name: from.name, to_name: to.name, from_name_en: from.name_en, to_name_en: to.name_en }],
    services: [], not_services: [], standing: false, only_tell: false, relay: false, longer: false, changes: false, waitlist: false, group: '', leaves_from: '08:00', leaves_until: '24:00',
    duration_max_minutes: 0, price_max: 0, begins_at: null, dry: false, seats: '', passengers: 1, fewest: 0,
  },
  news: [
    { at: '2026-12-17T03:00:01+08:00', what: 'refused', service: 'G1', date: '2026-12-24', class: 'second', why: { code: 'unpaid_order_exists', zh: '请先支付', en: 'You have another order to pay' } },
  ],
  ...changes,
})

export const sampleFares: FareOffer[] = [
  { code: 'saver', price: yuan(60), terms: { refund: 'none', change: 'fee' }, available: 2 },
  { code: 'standard', price: yuan(100), terms: { refund: 'fee', change: 'free' } },
  { code: 'flex', price: yuan(130), terms: { refund: 'free', change: 'free' } },
]

const anywhere = { kinds: [], numbers: [], classes: [], stations: [] }

export const sampleProduct = (code: string, name: string, changes: Partial<Product> = {}): Product => ({
  code, name, name_en: name, kind: 'fare', description: '', description_en: '', percent: 100, amount: yuan(0), scope: anywhere, passenger_types: [], days_ahead_min: 0, ...changes,
})

export const sampleCatalog = (...products: Product[]): Schemas['Products'] => ({ products, return_percent: 0, group_discounts: [] })

export const sampleExtra = (changes: Partial<ExtraOffer> = {}): ExtraOffer => ({
  code: 'bicycle', name: '自行车', name_en: 'Bicycle', category: 'bicycle', description: '', description_en: '', price: yuan(9), per_ticket_max: 1, passenger_types: [], ...changes,
})

export const samplePass = (changes: Partial<OrderCard> = {}): OrderCard => ({
  kind: 'pass', code: 'ten-trips', name: '十次卡', name_en: 'Ten-trip card', refundable_until: '2027-06-01T00:00:00+08:00', first_day: '2026-12-01', last_day: '2027-05-31',
  holder: { name: 'Li Hua', document_type: null, document_number: '', type: 'adult' }, rides: 10, rides_used: 0, scope: anywhere, refund_fee_percent: 10, ...changes,
})
