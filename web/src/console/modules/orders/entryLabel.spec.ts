import { expect, it } from 'vitest'
import type { Booking } from '@/api/types'
import type { TimelineEntry } from './api'
import { entryLabel } from './entryLabel'

it('does not show an imported booking as paid here, unlike its change', () => {
  const booking = { reference: 'FIRST', former_reference: 'B-1', orders: [], money: {} } as unknown as Booking
  const labelOf = (reference: string) => entryLabel({ kind: 'paid', method: 'counter', reference } as TimelineEntry, booking)
  expect(labelOf('FIRST')).toEqual({ key: 'order.paidBefore', name: '' })
  expect(labelOf('CHANGE')).toEqual({ key: 'c.orders.timeline.kinds.paid' })
})
