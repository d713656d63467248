import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import type { ClassOffer } from '@/api/types'
import ClassTile from './ClassTile.vue'
import type { Party } from './legOffers'

function tile(changes: Partial<ClassOffer>, party: Partial<Party> = {}, opensAt?: string) {
  const offer = { class: 'second', name: '二等座', name_en: 'Second class', available: 120, price: { amount: 55350, currency: 'CNY' }, ...changes }
  return mount(ClassTile, { props: { offer, opensAt, party: { passengers: 2, mayStand: true, mayWait: false, ...party } } })
}

it('shows the class and its price', () => {
  expect(tile({}).text()).toMatch(/Second class\s*¥553\.50/)
})

it.each([
  ['120 left', true, {}, {}],
  ['Only 2 left', true, { available: 2 }, {}],
  ['Not enough seats', false, { available: 1 }, {}],
  ['Standing', true, { available: 1, standing: 1 }, {}],
  ['Sold out', false, { available: 0, standing: 9 }, { mayStand: false }],
  ['Waitlist', true, { available: 0 }, { mayWait: true }],
  ['Not available', false, { available: 0, price: null }, { mayWait: true }],
])('says "%s" to a party of two, who can choose it: %s', async (text, canChoose, offer, party) => {
  const shown = tile(offer, party)
  expect(shown.text()).toContain(text)
  await shown.trigger('click')
  expect(shown.emitted('choose') !== undefined).toBe(canChoose)
})

it('cannot be chosen before it goes on sale', () => {
  const early = tile({}, { mayWait: true }, '2026-12-31T14:30:00+08:00')
  expect(early.text()).toContain('On sale at 14:30')
  expect(early.text()).not.toContain('left')
  expect(early.attributes('disabled')).toBeDefined()
})
