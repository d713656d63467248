import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { NewPassenger } from '@/api/types'
import { blankPassenger } from '@/stores/draft'
import { signInWith } from '@/test-access'
import PassengerSection from './PassengerSection.vue'

const li: NewPassenger = { name: 'Li Hua', document_type: 'resident_id', document_number: '11010519491231002X', type: 'adult' }
const ann: NewPassenger = { name: 'Ann', document_type: 'passport', document_number: 'E1234567', type: 'child' }
const known = [li, ann].map((who, index) => ({ ...who, traveller_id: String(index) }))

async function sectionFor(passengers: NewPassenger[], max = 5) {
  const section = mount(PassengerSection, {
    props: { max, errors: [], modelValue: passengers, 'onUpdate:modelValue': (modelValue: NewPassenger[]) => section.setProps({ modelValue }) },
  })
  const button = (text: string) => section.findAll('button').find((each) => each.text().startsWith(text))!
  await button('Choose saved passengers').trigger('click')
  await flushPromises()
  return { chosen: () => section.props('modelValue'), button }
}

it('offers whom the account knows', async () => {
  await signInWith()
  vi.spyOn(api, 'travellers').mockResolvedValue(known)
  const { chosen, button } = await sectionFor([blankPassenger()])
  await button('Li Hua').trigger('click')
  expect(chosen()).toEqual([li])
  await button('Ann').trigger('click')
  expect(chosen()).toEqual([li, ann])
  expect(button('Ann').attributes('aria-pressed')).toBe('true')
  await button('Li Hua').trigger('click')
  expect(chosen()).toEqual([ann])
  await button('Ann').trigger('click')
  expect(chosen()).toEqual([blankPassenger()])
})

it('leaves what is typed alone, and takes no more than there may be', async () => {
  await signInWith()
  vi.spyOn(api, 'travellers').mockResolvedValue(known)
  const typed = { ...blankPassenger(), name: 'Bo' }
  const { chosen, button } = await sectionFor([typed], 2)
  await button('Li Hua').trigger('click')
  expect(chosen()).toEqual([typed, li])
  expect(button('Ann').attributes('disabled')).toBeDefined()
  expect(button('Li Hua').attributes('disabled')).toBeUndefined()
})

it('knows nobody before somebody has signed in', () => {
  localStorage.clear()
  setActivePinia(createPinia())
  const section = mount(PassengerSection, { props: { max: 5, errors: [], modelValue: [blankPassenger()] } })
  expect(section.text()).not.toContain('Choose saved passengers')
})

it('puts a saved child into the form that the search left for an infant', async () => {
  await signInWith()
  vi.spyOn(api, 'travellers').mockResolvedValue(known)
  const { chosen, button } = await sectionFor([blankPassenger(), { ...blankPassenger(), type: 'child', on_lap: true }])
  await button('Ann').trigger('click')
  expect(chosen()).toEqual([blankPassenger(), { ...ann, on_lap: true }])
})
