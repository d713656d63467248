import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it } from 'vitest'
import type { Leg } from '@/api/types'
import { sampleLeg, yuan } from '@/test-samples'
import JourneyCard from './JourneyCard.vue'

function card(changes: Partial<Leg>) {
  const classes = [{ class: 'second', name: '二等座', name_en: 'Second class', available: 0, price: yuan(553) }]
  const journey = { legs: [sampleLeg(changes)], classes, duration_minutes: 325, fares_assumed: false, formation_assumed: false }
  return mount(JourneyCard, { props: { journey, date: '2026-12-31', party: { passengers: 1, mayStand: true, mayWait: true }, open: false }, global: { plugins: [createPinia()] } }).text()
}

it('offers a waitlist only for a train that is sold', () => {
  expect(card({})).toMatch(/wait/i)
  expect(card({ status: 'cancelled' })).toContain('Cancelled')
  expect(card({ sales_closed: true })).toContain('Sales closed')
  for (const text of [card({ status: 'cancelled' }), card({ sales_closed: true })]) expect(text).not.toMatch(/wait|sold out/i)
})

it('shows that a train leaves early', () => {
  const text = card({ expected_departs_at: '2026-12-31T06:00:00+08:00' })
  for (const part of ['15 min early', 'Expected 06:00–11:40']) expect(text).toContain(part)
})

it('shows a delay and the platform', () => {
  const text = card({ status: 'delayed', expected_arrives_at: '2026-12-31T12:00:00+08:00', departure_platform: '7A' })
  for (const part of ['20 min late', 'Expected 06:15–12:00', 'Platform 7A']) expect(text).toContain(part)
})
