import { mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { nextTick } from 'vue'
import { createMemoryHistory, createRouter } from 'vue-router'
import type { Journey } from '@/api/types'
import { sampleLeg, yuan } from '@/test-samples'
import JourneyList from './JourneyList.vue'

const services = ['G1', 'G2', 'G3', 'G4', 'G5', 'G6', 'G7']

// The last is the fastest, and the only one with seats.
const sampleJourneys = (): Journey[] =>
  services.map((service, index) => ({
    legs: [sampleLeg({ service, departure_id: service })],
    classes: [{ class: 'second', name: '二等座', name_en: 'Second class', available: Number(service === 'G7'), price: yuan(553) }],
    duration_minutes: 300 - index, fares_assumed: false, formation_assumed: false,
  }))

async function mountList(journeys = sampleJourneys()) {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: JourneyList }] })
  await router.push('/')
  const party = { passengers: 1, mayStand: false, mayWait: false }
  const view = mount(JourneyList, { props: { journeys, party, date: '2026-12-31' }, attachTo: document.body, global: { plugins: [createPinia(), router] } })
  return { view, router, trains: () => view.findAll('article').map((card) => card.attributes('aria-label')) }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame', 'cancelAnimationFrame'] }))
afterEach(() => void vi.useRealTimers())

it('renders the first train, counts and sorts all, and is busy until it has rendered all', async () => {
  const { view, router, trains } = await mountList()
  expect(trains()).toEqual(['G1'])
  expect(view.find('[role=status]').text()).toContain('7')
  expect(view.find('[aria-busy=true]').exists()).toBe(true)
  await router.replace('/?sort=duration')
  expect(trains()).toEqual(['G7'])
  await vi.runAllTimersAsync()
  expect(trains()).toEqual([...services].reverse())
  expect(view.find('[aria-busy=true]').exists()).toBe(false)
})

it('renders all at once on coming back, also to refreshed results', async () => {
  const [first, refreshed] = [sampleJourneys(), sampleJourneys()]
  const { view } = await mountList(first)
  await view.setProps({ journeys: refreshed })
  for (const journeys of [first, refreshed]) expect((await mountList(journeys)).trains()).toEqual(services)
})

it('renders all for printing', async () => {
  const { trains } = await mountList()
  window.dispatchEvent(new Event('beforeprint'))
  await nextTick()
  expect(trains()).toEqual(services)
})

it('skips to the first train with seats before its turn to be rendered', async () => {
  const { view } = await mountList()
  await view.vm.focusFirst()
  expect(document.activeElement?.closest('article')?.getAttribute('aria-label')).toBe('G7')
})

it('gives the date of a train that leaves on another day than the one searched', async () => {
  const departures = ['2026-12-30T23:40:00+08:00', '2026-12-31T00:10:00+08:00']
  const { view } = await mountList(sampleJourneys().slice(0, 2).map((journey, index) => ({
    ...journey, legs: [sampleLeg({ departure_id: String(index), departs_at: departures[index] })],
  })))
  await vi.runAllTimersAsync()
  expect(view.findAll('article').map((card) => card.text())).toEqual([expect.stringContaining('Departs Wed'), expect.not.stringContaining('Departs')])
})
