import type { WatchJob } from '@/api/types'

export interface JobState {
  // Under watch.status in the messages.
  name: string
  tone: 'attention' | 'good' | 'over'
}

export type WatchedPassenger = NonNullable<WatchJob['party']>[number]

// Another account bought it, so nobody here knows what has become of it.
export const hasForeignTicket = ({ status, order_id: order }: WatchedPassenger): boolean => status === 'TICKETED' && !order

const hasTicket = ({ status, order_status: order }: WatchedPassenger): boolean => (order ? order === 'TICKETED' || order === 'CHANGED' : status === 'TICKETED')

// Where a job stands for its owner. Once it has an order for everybody, that is where the order stands.
export function jobStateOf({ status, party, order_status: order, waitlist_order_status: waitlist }: WatchJob): JobState {
  if (order === 'RESERVED') return { name: order, tone: 'attention' }
  if (waitlist === 'INIT' || waitlist === 'PAID') return { name: waitlist, tone: 'attention' }
  const known = party?.filter((each) => !hasForeignTicket(each)) ?? []
  if (order && known.some(hasTicket) && !known.every(hasTicket)) return { name: 'PARTIAL', tone: 'attention' }
  if (order && status !== 'WATCHING') return { name: order, tone: order === 'TICKETED' ? 'good' : 'over' }
  // A stopped job keeps a place on the waitlist that was paid for.
  if (waitlist === 'TICKETED') return { name: waitlist, tone: 'good' }
  return { name: status, tone: status === 'STOPPED' || status === 'OVER' ? 'over' : 'good' }
}
