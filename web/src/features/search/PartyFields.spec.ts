import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it } from 'vitest'
import type { Settings } from '@/api/types'
import { withinLimits } from './party'
import PartyFields from './PartyFields.vue'

it('promises no child fare where the operator has none', () => {
  setActivePinia(createPinia())
  const settings = { passengers_max: 5, passenger_types: [{ code: 'adult' }, { code: 'senior', name_en: 'Senior' }] } as Settings
  const party = withinLimits({ adults: 1, childAges: [7], infants: 1 }, settings)
  expect(party).toEqual({ adults: 2, childAges: [], infants: 1 })
  expect(mount(PartyFields, { props: { settings, submitted: false, modelValue: party } }).text()).not.toMatch(/child/i)
})
