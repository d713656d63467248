import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import { sampleFares, sampleLeg, yuan } from '@/test-samples'
import ChosenOutward from './ChosenOutward.vue'

it('shows the lowest fare that is left, as the results did', () => {
  setActivePinia(createPinia())
  const classes = [{ class: 'second', name: '', name_en: 'Seat', available: 9, price: yuan(100), products: sampleFares }]
  const journey = { legs: [sampleLeg()], classes, duration_minutes: 325, fares_assumed: false, formation_assumed: false }
  const party = { passengers: 1, mayStand: true, mayWait: false }
  expect(mount(ChosenOutward, { props: { chosen: { journey, classes: ['second'] }, party } }).text()).toContain('from ¥60')
})
