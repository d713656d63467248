import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { Journey, Leg } from '@/api/types'
import { sampleLeg } from '@/test-samples'
import JourneyLegs from './JourneyLegs.vue'
import JourneyTimes from './JourneyTimes.vue'
import LegHeading from './LegHeading.vue'

const station = (index: number) => ({ code: `S${index}`, name: `Stop ${index}`, name_en: `Stop ${index}` })
const leg = (index: number): Leg => sampleLeg({
  departure_id: `${index}-20261122`, service: `10${index}`, numbers: [], kind: 'R', from: station(index), to: station(index + 1),
  departs_at: `2026-11-22T1${index}:00:00+08:00`, arrives_at: `2026-11-22T1${index}:40:00+08:00`, distance_km: null, duration_minutes: 40, classes: [],
  expected_departs_at: `2026-11-22T1${index}:00:00+08:00`, expected_arrives_at: `2026-11-22T1${index}:40:00+08:00`,
})
const journey = (...stays: boolean[]): Journey => ({
  legs: [leg(0), ...stays.map((_, index) => leg(index + 1))],
  changes: stays.map((stay_on_board, index) => ({ from: station(index + 1), to: station(index + 1), wait_minutes: 20, stay_on_board })),
  classes: [], duration_minutes: 100, fares_assumed: false, formation_assumed: false,
})

it('tells the passenger where to stay on board and where to change', () => {
  const mixed = journey(true, false)
  const stay = 'Stay on board at Stop 1: the train continues as 101. Your seat may change.'
  const legs = mount(JourneyLegs, { props: { journey: mixed } }).text()
  expect(legs).toContain(stay)
  expect(legs).not.toContain('Change at Stop 1')
  expect(legs).toContain('Change at Stop 2')
  expect(mount(LegHeading, { props: { journey: mixed, index: 1 } }).text()).toContain(stay)
})

it('does not count staying on board as a change', () => {
  const summary = (...stays: boolean[]) => mount(JourneyTimes, { props: { journey: journey(...stays) } }).text()
  expect(summary(true)).toContain('Through train')
  expect(summary(true, false)).toContain('1 change')
  expect(summary(false, false)).toContain('2 changes')
})
