// Tasks that usually come after a finished one.
import type { TaskDetail } from '@/agency/modules/tasks/api'
import { isObject, unwrapped } from '@/agency/modules/tasks/resultShape'
import { isOnSale, tripsAnywhereIn, withinLimits } from '@/agency/modules/tasks/trips'
import { isWrite, type TaskType } from '@/agency/shared/tasks'
import { ledgerAmount } from '@/agency/shared/ledgerMoney'
import { i18n } from '@/i18n'
import type { Order } from './api'
import { draftFrom, segmentFrom, type Segment } from './draft'

export interface FollowUp {
  // The flight or train of a booking.
  name?: string
  // In place of the operation's name.
  text?: string
  order: Order
}

const offersMax = 15
const afterwards: Partial<Record<TaskType, TaskType[]>> = {
  book_pnr: ['issue_ticket', 'extract_pnr', 'cancel_pnr'],
  extract_pnr: ['issue_ticket', 'extract_ticket_no', 'cancel_pnr'],
  issue_ticket: ['extract_ticket_no'],
  cancel_passenger: ['extract_pnr'],
  authorize_pnr: ['extract_pnr'],
  change_ticket: ['extract_pnr'],
}

const objectOf = (value: unknown): Record<string, unknown> => (typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {})

// The same task again. Parameters without a kind are for rail.
export const repeatOf = ({ type, params, choices }: TaskDetail): Order => ({ ...objectOf(choices), type, params: { kind: 'rail', ...objectOf(params) } })

// The search's segments with one flight or train of its result filled in.
function withOffer(segments: Segment[], offer: Segment): Segment[] {
  const at = Math.max(0, segments.findIndex(({ from, to }) => from === offer.from && to === offer.to))
  const place = (found: string, searched: string): string => (/^[A-Z]{3}$/.test(found) ? found : searched)
  return segments.map((each, i) =>
    i === at ? { ...each, from: place(offer.from, each.from), to: place(offer.to, each.to), airline: '', flight: offer.flight, train: offer.train, cabin: offer.cabin || each.cabin } : each,
  )
}

// A terminal's result has no fixed shape: any list of objects with a flight or train number will do.
function bookings(search: Order, result: unknown): FollowUp[] {
  const { kind, office, segments } = draftFrom(search, 'rail')
  const booking = (trip: Segment[]): Order => ({ type: 'book_pnr', params: { kind, office, segments: trip } })
  const rows = withinLimits(tripsAnywhereIn(unwrapped(result)), search.params).filter(isOnSale).map(({ isTrain, number, from, to, cabins }) =>
    isTrain ? { from, to, train: number } : { from, to, flight: number, cabin: cabins.length === 1 ? cabins[0]?.code : '' },
  )
  const offers = rows.map(segmentFrom).filter((each) => (kind === 'air' ? each.flight : each.train))
  if (!offers.length) return [{ order: booking(segments) }]
  return offers.slice(0, offersMax).map((offer) => ({ name: `${offer.flight || offer.train} ${offer.cabin}`.trim(), order: booking(withOffer(segments, offer)) }))
}

// A change of each ride that has tickets, and the refund of all. Nothing for any other result.
function afterSale(task: TaskDetail): FollowUp[] {
  const { status, journeys, names: everybody } = objectOf(task.result)
  const { kind } = repeatOf(task).params
  if (task.state !== 'DONE' || !task.pnr || kind !== 'rail' || status !== 'TICKETED' || !Array.isArray(journeys)) return []
  const { t } = i18n.global
  const params = { kind, pnr: task.pnr, office: task.office }
  const open = journeys.filter(isObject).filter(({ segment }) => segment)
  const changes = open.map(({ from, to, train, departs_at: departs, class: seatClass, segment, names }): FollowUp => {
    const isForSome = Array.isArray(names) && Array.isArray(everybody) && names.length < everybody.length
    const choice = { ...(open.length > 1 && { segment }), ...(isForSome && { passengers: names.map((name: unknown) => ({ name })) }) }
    return {
      text: open.length > 1 ? t('a.entry.sent.changeOf', { train }) : undefined,
      order: { type: 'change_ticket', params: { ...params, from, to, date: String(departs).slice(0, 10), class: seatClass, ...choice } },
    }
  })
  // The host refuses to cancel a ticketed PNR; cancelling its passengers refunds them.
  const passengers = Array.isArray(everybody) ? everybody.map((name: unknown) => ({ name })) : []
  return [...changes, { text: t('a.entry.sent.refund'), order: { type: 'cancel_passenger', params: { ...params, passengers } } }]
}

// A change that cost more than its limit, at the price that the host quoted.
function atQuotedPrice(task: TaskDetail): FollowUp[] {
  const { code, price } = objectOf(task.result)
  if (task.type !== 'change_ticket' || task.state !== 'FAILED' || code !== 'price_changed' || !(Number(price) > 0) || !task.params) return []
  const order = repeatOf(task)
  return [{ text: i18n.global.t('a.entry.sent.changeFor', { price: ledgerAmount(String(price)) }), order: { ...order, params: { ...order.params, maxFare: price } } }]
}

// Those that a task's own page links to, by their place in this list.
export const linkedFollowUps = (task: TaskDetail): FollowUp[] => [...afterSale(task), ...atQuotedPrice(task)]

export function followUps(task: TaskDetail): FollowUp[] {
  if (task.parts > 0) return []
  if (task.state !== 'DONE') return atQuotedPrice(task)
  const order = repeatOf(task)
  if (task.type === 'query_av') return bookings(order, task.result)
  // Only the office that made a booking can work on it.
  const params = { kind: order.params['kind'], pnr: task.pnr, office: task.office }
  const ofTickets = afterSale(task)
  const usual = (afterwards[task.type] ?? []).filter((type) => !ofTickets.length || !isWrite(type))
  return task.pnr ? [...ofTickets, ...usual.map((type) => ({ order: { type, params } }))] : []
}
