import { h } from 'vue'
import { expect, it, onTestFinished, vi } from 'vitest'
import { setLocale } from '@/i18n'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import contract from '../../../../../../openapi/chepiao.json'
import { settingsApi, type Settings } from '../../settings/api'
import type { DraftChange } from '../types'
import ChangeItem from './ChangeItem.vue'

async function linesOf(collection: DraftChange['collection'], after: DraftChange['after']) {
  await signInWith('getOperatorSettings')
  const change: DraftChange = { collection, key: '', edit: 'added', conflict: false, before: null, after, station_names: {} }
  const { view } = await mountPage({ render: () => h(ChangeItem, { change }) })
  return view.findAll('dt').map((label) => `${label.text()}: ${label.element.nextElementSibling?.textContent?.trim()}`)
}

it('shows thousandths as percentages', async () => {
  expect(await linesOf('invoice-terms', { tax: [{ permille: 77 }] })).toEqual(['Tax 1 › Rate: 7.7%'])
  expect(await linesOf('fare-rules', { multiplier: [{ permille: 1200, on: 'public', load_permille: { from: 800 } }] }))
    .toEqual(['Adjustment 1 › Share of the price: 120%', 'Adjustment 1 › Applies to: list price', 'Adjustment 1 › Load › From: 80%'])
})

it('shows codes in the words of their editors', async () => {
  expect(await linesOf('rule-sets', { change: { after_departure: 'until_day_ends', last_moment: '30min' } }))
    .toEqual(['Change › After departure: Until the day ends', 'Change › Deadline before departure: 30 minutes'])
  vi.spyOn(settingsApi, 'get').mockResolvedValue({ settings: [{ name: 'hold-seconds', unit: 'seconds', title: { en: 'Time to pay', zh: '支付时限' } }] } as Settings)
  expect(await linesOf('selling-settings', { 'hold-seconds': 600 })).toEqual(['Time to pay: 600 seconds'])
})

it.each([
  ['en', 'fares', 'A,B', { from: 'A', to: 'B' }, 'Eastgate · Westgate'],
  ['zh', 'fares', 'A,B', { from: 'A', to: 'B' }, '东站 · 西站'],
  ['en', 'stations', 'A', { name: '东站' }, 'Eastgate'],
  ['en', 'areas', 'centre', { stations: ['B'] }, 'Westgate'],
] as const)('names the stations in %s for %s', async (language, collection, key, after, text) => {
  setLocale(language)
  onTestFinished(() => setLocale('en'))
  await signInWith('getOperatorSettings')
  const names = { station_names: { A: '东站', B: '西站' }, station_names_en: { A: 'Eastgate', B: 'Westgate' } }
  const change: DraftChange = { collection, key, edit: 'added', conflict: false, before: null, after, ...names }
  const { view } = await mountPage({ render: () => h(ChangeItem, { change }) })
  expect(view.text()).toContain(text)
})

it('shows a change between two stations of one name', async () => {
  await signInWith('getOperatorSettings')
  const names = { station_names: { SZH: '苏州', OXH: '宿州' }, station_names_en: { SZH: 'Suzhou', OXH: 'Suzhou' } }
  const change: DraftChange = { collection: 'areas', key: 'a', edit: 'changed', conflict: false, before: { stations: ['SZH'] }, after: { stations: ['OXH'] }, ...names }
  const { view } = await mountPage({ render: () => h(ChangeItem, { change }) })
  expect(view.text()).toContain('Suzhou (SZH) → Suzhou (OXH)')
})

it('has a label for every field that the contract gives an entity', async () => {
  const schemas: Record<string, unknown> = contract.components.schemas
  function fieldsIn(schema: unknown): string[] {
    if (typeof schema !== 'object' || !schema) return []
    const { $ref, properties = {} } = schema as { $ref?: string; properties?: object }
    if ($ref) return $ref.endsWith('/DraftStop') ? [] : fieldsIn(schemas[$ref.split('/').at(-1)!])
    return [...Object.keys(properties), ...Object.values(schema).flatMap(fieldsIn)]
  }
  // Stops are listed by station, and the other two are not part of a change.
  const fields = fieldsIn(schemas['DraftValue']).filter((name) => !['stops', 'exceptions', 'service_id'].includes(name))
  expect(fields.length).toBeGreaterThan(100)
  expect((await linesOf('services', Object.fromEntries(fields.map((name) => [name, true])))).filter((line) => /^[a-z]|permille/.test(line))).toEqual([])
})
