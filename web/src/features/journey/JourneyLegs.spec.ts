import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it } from 'vitest'
import type { ClassOffer } from '@/api/types'
import { sampleLeg, yuan } from '@/test-samples'
import JourneyLegs from './JourneyLegs.vue'

it("prices each leg at the fare that the journey's price is made of", () => {
  const products = [{ code: 'saver', price: yuan(60), available: 2 }, { code: 'standard', price: yuan(100) }]
  const classes = [{ class: 'second', name: '', name_en: 'Second', available: 9, price: yuan(100), products } as ClassOffer]
  const legs = ['G1', 'G2'].map((departure_id) => sampleLeg({ departure_id, classes }))
  const cheapest = { classes: ['second', 'second'], products: ['saver', 'standard'], price: yuan(160) }
  const journey = { legs, classes, cheapest, duration_minutes: 325, fares_assumed: false, formation_assumed: false }
  const lines = mount(JourneyLegs, { props: { journey }, global: { plugins: [createPinia()] } }).findAll('li').map((line) => line.text())
  expect(lines).toEqual([expect.stringMatching(/¥60\S* · 9 /), expect.stringMatching(/¥100\S* · 9 /)])
})
