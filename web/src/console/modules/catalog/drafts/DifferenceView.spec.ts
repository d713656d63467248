import { h } from 'vue'
import { expect, it } from 'vitest'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import type { Difference } from '../types'
import DifferenceView from './DifferenceView.vue'

it('identifies stations by code, since different ones can share an English name', async () => {
  await signInWith('getDraft')
  const none = { added: 0, removed: 0, changed: 0, items: [] }
  const removed = (key: string, name: string, name_en: string) => ({ ...none, removed: 1, items: [{ change: 'removed' as const, key, name, name_en, fields: [] }] })
  const difference: Difference = {
    network: [], texts: [], services: none, formations: none, passenger_types: none, products: none, discounts: none, rules: none,
    stations: removed('OXH', '宿州', 'Suzhou'),
    fares: removed('OXH/SZH', '宿州 – 苏州, second', 'Suzhou – Suzhou, second'),
  }
  const { view } = await mountPage({ render: () => h(DifferenceView, { difference }) })
  expect(view.findAll('li').map((row) => row.text())).toEqual([expect.stringMatching(/Suzhou\s*OXH$/), expect.stringMatching(/OXH\/SZH$/)])
})
