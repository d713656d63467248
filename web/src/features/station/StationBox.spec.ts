import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { PlaceMatch, Station, Stations } from '@/api/types'
import { setLocale } from '@/i18n'
import StationBox from './StationBox.vue'

const station = (code: string, name: string, name_en: string): Station => ({
  code, name, name_en, pinyin: '', initials: '', city: '', city_en: '', code_assumed: false,
})
const south = station('VNP', '北京南', 'Beijing South')
const west = station('BXP', '北京西', 'Beijing West')
const suzhous = [station('SZH', '苏州', 'Suzhou'), station('OXH', '宿州', 'Suzhou')]
const suggested = (stations: Station[]) => stations.map(({ code, name, name_en }): PlaceMatch => ({ code, name, name_en, kind: 'station' }))

const answers: Record<string, Partial<Stations>> = {
  b: { more: true },
  bejing: { stations: [], suggestions: suggested([south]) },
  suzhou: { stations: suzhous, ambiguous: true, suggestions: suggested(suzhous) },
  west: { stations: [west] },
  zzz: { stations: [] },
}

beforeEach(() => {
  setActivePinia(createPinia())
  vi.spyOn(api, 'stations').mockImplementation(async (q) => ({
    stations: [south, west], more: false, match: null, ambiguous: false, suggestions: [], ...answers[q],
  }))
})
afterEach(() => setLocale('en'))

async function opened() {
  const box = mount(StationBox, { props: { label: 'From', modelValue: undefined }, attachTo: document.body })
  await box.find('input').trigger('focus')
  await flushPromises()
  return box
}

async function typed(text: string) {
  const box = await opened()
  vi.useFakeTimers()
  await box.find('input').setValue(text)
  await vi.runAllTimersAsync()
  vi.useRealTimers()
  await flushPromises()
  return box
}

const chosen = (box: ReturnType<typeof mount>) => (box.emitted('update:modelValue') ?? []).flat()

it('is a labelled combobox that offers busy stations at once', async () => {
  const box = await opened()
  const input = box.find('[role="combobox"]')
  expect(box.find('label').attributes('for')).toBe(input.attributes('id'))
  expect(input.attributes('aria-expanded')).toBe('true')
  expect(box.findAll('[role="option"]').map((option) => option.text())).toEqual(['Beijing South北京南', 'Beijing West北京西'])
})

it('asks for what was typed and takes the option chosen by keys', async () => {
  const box = await typed('bj')
  expect(api.stations).toHaveBeenLastCalledWith('bj', expect.anything())
  const input = box.find('input')
  await input.trigger('keydown', { key: 'ArrowDown' })
  expect(input.attributes('aria-activedescendant')).toBe(box.findAll('[role="option"]')[1]?.attributes('id'))
  await input.trigger('keydown', { key: 'Enter' })
  expect(chosen(box)).toEqual([west])
  expect(input.attributes('aria-expanded')).toBe('false')
})

it('takes the option that was clicked', async () => {
  const box = await opened()
  await box.findAll('[role="option"]')[0]?.trigger('click')
  expect(chosen(box)).toEqual([south])
  expect(box.find('input').element.value).toBe('Beijing South')
})

it('takes the best match when the field is left', async () => {
  const box = await typed('beijing')
  await box.find('input').trigger('blur')
  await flushPromises()
  expect(chosen(box)).toEqual([south])
})

it.each([
  ['suzhou', 'Several places have this name', suzhous[0]?.code],
  ['bejing', 'Did you mean', south.code],
])('leaves the choice to the user for %s', async (text, hint, code) => {
  const box = await typed(text)
  expect(box.text()).toContain(hint)
  await box.find('input').trigger('blur')
  await flushPromises()
  expect(chosen(box)).toEqual([])
  expect(box.find('input').element.value).toBe(text)
  expect(box.text()).toContain('Choose a station')
  await box.find('input').trigger('focus')
  await flushPromises()
  await box.find('input').trigger('keydown', { key: 'Enter' })
  expect(chosen(box)).toMatchObject([{ code }])
})

it('does not take an option of the earlier text when Enter comes before the answer', async () => {
  const box = await opened()
  await box.find('input').setValue('west')
  await box.find('input').trigger('keydown', { key: 'Enter' })
  await flushPromises()
  expect(chosen(box)).toEqual([west])
})

it('keeps its station when Enter is pressed without typing', async () => {
  const box = mount(StationBox, { props: { label: 'From', modelValue: west } })
  await box.find('input').trigger('focus')
  await flushPromises()
  await box.find('input').trigger('keydown', { key: 'Enter' })
  expect(chosen(box)).toEqual([])
  expect(box.emitted('accept')).toHaveLength(1)
})

it('names the chosen station in the language of the page', async () => {
  const box = mount(StationBox, { props: { label: 'From', modelValue: south } })
  expect(box.find('input').element.value).toBe('Beijing South')
  setLocale('zh')
  await flushPromises()
  expect(box.find('input').element.value).toBe('北京南')
})

it('says when nothing is found, and leaves no false choice', async () => {
  const box = await typed('zzz')
  expect(box.text()).toContain('No stations match “zzz”')
  await box.find('input').trigger('blur')
  await flushPromises()
  expect(box.find('input').element.value).toBe('')
})

it('says when more stations match than it lists', async () => {
  expect((await typed('b')).text()).toContain('Keep typing')
  expect((await typed('bj')).text()).not.toContain('Keep typing')
})

it('suggests stations for text that is still being composed', async () => {
  const box = await opened()
  const input = box.find('input')
  vi.useFakeTimers()
  await input.trigger('compositionstart')
  input.element.value = 'west'
  await input.trigger('input')
  await vi.runAllTimersAsync()
  vi.useRealTimers()
  await input.trigger('keydown', { key: 'Enter', isComposing: true })
  expect(chosen(box)).toEqual([])
  await box.find('[role=option]').trigger('click')
  expect([chosen(box), input.element.value]).toEqual([[west], 'Beijing West'])
})
