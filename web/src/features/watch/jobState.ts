import type { WatchJob } from '@/api/types'

export interface JobState {
  // Under watch.status in the messages.
  name: string
  tone: 'attention' | 'good' | 'over'
}

// Where a job stands for its owner. Once it has an order, that is where the order stands.
export function jobStateOf({ status, order_status: order, waitlist_order_status: waitlist }: WatchJob): JobState {
  if (order) return { name: order, tone: order === 'RESERVED' ? 'attention' : order === 'TICKETED' ? 'good' : 'over' }
  if (waitlist === 'INIT' || waitlist === 'PAID') return { name: waitlist, tone: 'attention' }
  // A stopped job keeps a place on the waitlist that was paid for.
  if (waitlist === 'TICKETED') return { name: waitlist, tone: 'good' }
  return { name: status, tone: status === 'STOPPED' || status === 'OVER' ? 'over' : 'good' }
}
