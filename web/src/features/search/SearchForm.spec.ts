import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { Settings, Station } from '@/api/types'
import { useProductStore } from '@/features/product/productStore'
import { useSettingsStore } from '@/stores/settings'
import { sampleCatalog, sampleProduct } from '@/test-samples'
import { oneAdult, type SearchParty } from './party'
import SearchForm from './SearchForm.vue'
import { wholeDay, type When } from './trip'
import WhenFields from './WhenFields.vue'

const family: SearchParty = {
  adults: 1, others: ['senior'], childAges: [7], infants: 1, extras: ['bicycle', 'bicycle', 'wheelchair'], pass: { id: 'p', holderType: 'senior' }, promoCode: 'SPRING',
}

beforeEach(() => {
  sessionStorage.clear()
  setActivePinia(createPinia())
  const passenger_types = ['Adult', 'Child', 'Senior'].map((name_en) => ({ code: name_en.toLowerCase(), name_en }))
  useSettingsStore().settings = { today: '2026-12-30', first_date: '2026-12-30', last_date: '2027-01-13', passengers_max: 5, legs_max: 4, passenger_types } as Settings
  useProductStore().catalog = sampleCatalog(
    sampleProduct('bicycle', 'Bicycle', { kind: 'extra', category: 'bicycle' }),
    sampleProduct('wheelchair', 'Wheelchair place', { kind: 'extra', category: 'wheelchair', passenger_types: ['senior'] }),
  )
  vi.spyOn(api, 'describeParty').mockResolvedValue({ party: 'text', passengers: [] })
})

async function submit(party: SearchParty, inbound?: When) {
  const [from, to] = ['A', 'B'].map((code) => ({ code }) as Station)
  const trip = { from: 'A', to: 'B', outward: wholeDay('2026-12-31'), inbound, party, changes: false }
  const form = mount(SearchForm, { props: { initial: { trip, from: from!, to: to! } }, attachTo: document.body, global: { stubs: { StationFields: true, WhenFields: true } } })
  await form.trigger('submit')
  await flushPromises()
  return form
}

it('searches for adults without asking the server', async () => {
  expect((await submit({ ...oneAdult(), adults: 2 })).emitted('search')).toHaveLength(1)
  expect(api.describeParty).not.toHaveBeenCalled()
})

it('has the party checked, with each extra and the pass at a passenger who may have it', async () => {
  const form = await submit(family)
  const [bicycle, wheelchair] = ['bicycle', 'wheelchair'].map((code) => ({ code, quantity: 1 }))
  expect(vi.mocked(api.describeParty).mock.lastCall?.[0]).toEqual({
    passengers: [{ type: 'adult', extras: [bicycle] }, { type: 'senior', pass_id: 'p', extras: [bicycle, wheelchair] }, { age: 7 }, { type: 'child', on_lap: true }],
    promo_code: 'SPRING',
  })
  expect(form.text()).toContain('1 adult, 1 child, 1 infant · Senior · 2 × Bicycle · Wheelchair place · Pass · Promo code')
  expect(form.emitted('search')).toHaveLength(1)
})

it('checks the code of a return, and prices each direction without it', async () => {
  vi.mocked(api.describeParty).mockImplementation(async ({ promo_code }) => ({ party: promo_code ? 'with code' : 'without', passengers: [] }))
  const party = { ...oneAdult(), promoCode: 'FIVE' }
  const parties = async (inbound?: When) => (await submit(party, inbound)).findAllComponents(WhenFields).map((each) => each.props('query')?.party)
  expect(await parties(wholeDay('2027-01-02'))).toEqual(['without', 'without'])
  expect(vi.mocked(api.describeParty).mock.calls[0]?.[0].promo_code).toBe('FIVE')
  expect(await parties()).toEqual(['with code'])
})

it('refuses a return with more tickets than an order has, but not one way', async () => {
  Object.assign(useSettingsStore().settings!, { passengers_max: 50, tickets_max: 64 })
  const [group, back] = [{ ...oneAdult(), adults: 33 }, wholeDay('2027-01-02')]
  const form = await submit(group, back)
  expect(form.emitted('search')).toBeUndefined()
  expect(document.activeElement?.textContent).toContain('book each direction on its own')
  expect((await submit(group)).emitted('search')).toHaveLength(1)
  expect((await submit({ ...group, adults: 32 }, back)).emitted('search')).toHaveLength(1)
})

it.each([
  ['passengers', /^The reason$/],
  ['passengers[1].type', /^Senior.*The reason$/],
  ['passengers[0].extras', /^Bicycle.*The reason$/],
  ['passengers[1].extras', /^The reason$/],
  ['passengers[1].extras[1].code', /^Wheelchair place.*The reason$/],
  ['passengers[1].pass_id', /^Pass.*The reason$/],
  ['passengers[2].age', /^Age of child 1.*The reason$/],
  ['passengers[3].on_lap', /^Lap infants.*The reason$/],
  ['promo_code', /^Promo code.*We don’t recognise this code/],
])('stops at the field for %s', async (field, text) => {
  vi.mocked(api.describeParty).mockRejectedValue(new ApiError({ code: 'refused', status: 422, text: { zh: '原因', en: 'The reason' }, field }))
  const form = await submit({ ...family, promoCode: field })
  expect(document.activeElement?.closest('[data-form-error], .min-w-0:has(> label)')?.textContent).toMatch(text)
  expect(form.emitted('search')).toBeUndefined()
})
