import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, type Problem } from '@/api/problem'
import type { KnownTraveller, Settings } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import TravellersSection from './TravellersSection.vue'

const ann: KnownTraveller = { traveller_id: '1', name: 'Ann', document_type: 'passport', document_number: 'E1234567', type: 'adult' }

beforeEach(() => void setActivePinia(createPinia()))

async function shown(list: KnownTraveller[]) {
  vi.spyOn(api, 'travellers').mockResolvedValue(list)
  const section = mount(TravellersSection)
  await flushPromises()
  const button = (text: string) => section.findAll('button').find((each) => each.text() === text)!
  return { section, button }
}

it.each([['CNY', 'resident_id'], ['EUR', 'passport']])('starts with the usual document where fares are in %s', async (currency, document) => {
  useSettingsStore().settings = { currency } as Settings
  const { section, button } = await shown([])
  await button('Add passenger').trigger('click')
  expect(section.findAll('select')[0]?.element.value).toBe(document)
})

it('names somebody before anybody buys for them', async () => {
  const add = vi.spyOn(api, 'addTraveller').mockResolvedValue(ann)
  const { section, button } = await shown([])
  expect(section.text()).toContain('No saved passengers yet')
  await button('Add passenger').trigger('click')
  await section.get('form').trigger('submit')
  expect(add).not.toHaveBeenCalled()
  expect(section.text()).toContain('Enter the passenger’s name')

  const [name, number] = section.findAll('input')
  await name!.setValue(' Ann ')
  await section.findAll('select')[0]!.setValue('passport')
  await number!.setValue('e1234567')
  vi.mocked(api.travellers).mockResolvedValue([ann])
  await section.get('form').trigger('submit')
  await flushPromises()
  expect(add).toHaveBeenCalledWith({ name: 'Ann', document_type: 'passport', document_number: 'E1234567', type: 'adult' }, undefined)
  expect(section.findAll('li')).toHaveLength(1)
  expect(section.find('form').exists()).toBe(false)
})

it('replaces a passenger with the same document only when asked to', async () => {
  const add = vi.spyOn(api, 'addTraveller').mockRejectedValueOnce(new ApiError({ code: 'traveller_exists', status: 409 } as Problem)).mockResolvedValue(ann)
  const { section, button } = await shown([ann])
  await button('Add passenger').trigger('click')
  const [name, number] = section.findAll('input')
  await name!.setValue('Bob')
  await section.findAll('select')[0]!.setValue('passport')
  await number!.setValue('e1234567')
  await section.get('form').trigger('submit')
  await flushPromises()
  await button('Replace Ann').trigger('click')
  expect(add.mock.calls.map(([, replace]) => replace)).toEqual([undefined, true])
})

it('takes somebody off the list', async () => {
  const remove = vi.spyOn(api, 'removeTraveller').mockResolvedValue(undefined)
  const { section, button } = await shown([ann])
  vi.mocked(api.travellers).mockResolvedValue([])
  await button('Remove').trigger('click')
  await flushPromises()
  expect(remove).toHaveBeenCalledWith('1')
  expect(section.findAll('li')).toHaveLength(0)
})
