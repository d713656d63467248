import { expect, it } from 'vitest'
import type { OrderLeg } from '@/api/types'
import { sampleOrder, sampleOrderLeg } from '@/test-samples'
import { journeyOf } from './orderText'

const station = (name: string): OrderLeg['from'] => ({ code: name, name, name_en: name })
const leg = (from: string, to: string, hour: number): OrderLeg =>
  sampleOrderLeg({ from: station(from), to: station(to), departs_at: `2026-12-31T${hour}:00:00+01:00`, arrives_at: `2026-12-31T${hour}:50:00+01:00` })

it.each([
  ['Munich → Zurich', [leg('Munich', 'Ulm', 10), leg('Ulm', 'Zurich', 11)]],
  ['Munich ⇄ Ulm', [leg('Munich', 'Ulm', 10), leg('Ulm', 'Munich', 18)]],
  ['Munich ⇄ Zurich', [leg('Munich', 'Ulm', 10), leg('Ulm', 'Zurich', 11), leg('Zurich', 'Munich', 18)]],
])('names the route %s', (route, legs) => {
  expect(journeyOf(sampleOrder({ legs })).route).toBe(route)
})
