import type { OrderLeg, Ticket } from '@/api/types'

// The train and the times to travel by. A ticket's own fields are what was sold.
export function asItRuns(sold: Ticket | OrderLeg) {
  const { from, to } = sold
  const service = sold.title ?? (sold.schedule_change ?? sold).service
  return { service, from, to, departs_at: sold.expected_departs_at, arrives_at: sold.expected_arrives_at }
}
