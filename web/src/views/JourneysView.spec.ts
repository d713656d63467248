import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem, problemOf } from '@/api/problem'
import type { Alert, ClassOffer, PlaceMatch, Settings } from '@/api/types'
import JourneyCard from '@/features/journey/JourneyCard.vue'
import SearchSummary from '@/features/search/SearchSummary.vue'
import { useSettingsStore } from '@/stores/settings'
import { sampleLeg, yuan } from '@/test-samples'
import JourneysView from './JourneysView.vue'

const beijing: PlaceMatch = { code: '北京', name: '北京', name_en: 'Beijing', kind: 'city' }
const suggestions = ['苏州', '宿州'].map((name): PlaceMatch => ({ code: name, name, name_en: 'Suzhou', kind: 'city' }))

function withSeats(available: number) {
  const classes = [{ class: 'second', name: '', name_en: 'Second', available, price: yuan(5) } as ClassOffer]
  return { date: '2026-12-31', journeys: [{ legs: [{ ...sampleLeg(), classes }], classes, duration_minutes: 60, fares_assumed: false, formation_assumed: false }] }
}

async function openResults(alerts = Promise.resolve<Alert[]>([]), date = '2026-12-31', party = {}) {
  setActivePinia(createPinia())
  useSettingsStore().settings = { today: '2026-12-30', first_date: '2026-12-30', last_date: '2027-01-13', passengers_max: 5, legs_max: 4 } as Settings
  vi.spyOn(window, 'scrollTo').mockReturnValue()
  vi.spyOn(api, 'lowestFares').mockResolvedValue([])
  vi.spyOn(api, 'alerts').mockReturnValue(alerts)
  vi.spyOn(api, 'stations').mockImplementation(async (q) => ({
    stations: [], more: false, match: q === '北京' ? beijing : null, ambiguous: false, suggestions: [],
  }))
  const router = createRouter({ history: createMemoryHistory(), routes: [{ name: 'journeys', path: '/', component: JourneysView }] })
  await router.push({ name: 'journeys', query: { from: '北京', to: 'suzhou', date, ...party } })
  const view = mount(JourneysView, { global: { plugins: [router] } })
  await flushPromises()
  return { view, router }
}

it('lets the user choose between the places that an ambiguous name may mean', async () => {
  const body = { code: 'ambiguous_station', detail: 'Several match', detail_zh: '有多个', field: 'to', suggestions }
  vi.spyOn(api, 'direct').mockRejectedValue(new ApiError(await problemOf(new Response(JSON.stringify(body), { status: 404 }))))
  const { view, router } = await openResults()
  expect(view.find('h1').text()).toContain('Beijing')
  const buttons = view.findAll('[aria-label="Did you mean"] button')
  expect(buttons.map((button) => button.text())).toEqual(['Suzhou 苏州', 'Suzhou 宿州'])
  await buttons[1]?.trigger('click')
  await flushPromises()
  expect(router.currentRoute.value.query).toEqual({ from: '北京', to: '宿州', date: '2026-12-31' })
})

it('loads the trains and the lowest fares together, for another day of the week and for the same search', async () => {
  vi.spyOn(api, 'direct').mockResolvedValue(withSeats(7))
  const { view } = await openResults()
  const summary = view.findComponent(SearchSummary)
  for (const act of [() => view.find('[data-date="2027-01-01"]').trigger('click'), () => summary.vm.$emit('search', summary.props('trip'))]) {
    vi.clearAllMocks()
    await act()
    await flushPromises()
    expect(api.direct).toHaveBeenCalledOnce()
    expect(api.lowestFares).toHaveBeenCalledOnce()
  }
})

it.each(['visibilitychange', 'focus', 'online'])('refreshes results that are a minute old on %s, and keeps them meanwhile and after a failure', async (event) => {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  async function returnAfter(ms: number): Promise<void> {
    vi.setSystemTime(Date.now() + ms)
    for (let times = 0; times < 2; ++times) (event === 'visibilitychange' ? document : window).dispatchEvent(new Event(event))
    await flushPromises()
  }
  const direct = vi.spyOn(api, 'direct').mockResolvedValue(withSeats(7))
  const { view } = await openResults()
  const card = view.getComponent(JourneyCard)
  vi.clearAllMocks()
  await returnAfter(59_999)
  expect(direct).not.toHaveBeenCalled()
  direct.mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValue(withSeats(3))
  await returnAfter(1)
  expect(direct).toHaveBeenCalledOnce()
  expect(api.lowestFares).toHaveBeenCalledOnce()
  await returnAfter(0)
  expect(view.getComponent(JourneyCard).element).toBe(card.element)
  expect(card.props('journey').classes[0]?.available).toBe(3)
})

it('lists the trains although the alerts are late, and adds those when they come', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  vi.spyOn(api, 'direct').mockResolvedValue(withSeats(7))
  const snow = { severity: 'warning', header: [{ language: 'en', text: 'Snow' }], description: [], url: [] } as unknown as Alert
  const { view } = await openResults(new Promise((resolve) => setTimeout(resolve, 10_000, [snow])), '2027-01-09')
  await vi.advanceTimersByTimeAsync(500)
  expect(view.findAllComponents(JourneyCard)).toHaveLength(1)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(view.text()).toContain('Snow')
})

it('shows what the server says that a family pays, and offers no class without a total', async () => {
  vi.spyOn(api, 'describeParty').mockResolvedValue({ party: 'adult,child:7', passengers: [{ type: 'adult', on_lap: false }, { type: 'child', on_lap: false }] })
  const [journey] = withSeats(20).journeys
  const [second] = journey!.classes
  const classes = [{ ...second!, total: yuan(7) }, { ...second!, class: 'first', name_en: 'First' }, { ...second!, class: 'sleeper', name_en: 'Sleeper', available: 0 }]
  vi.spyOn(api, 'direct').mockResolvedValue({ date: '2027-01-05', journeys: [{ ...journey!, legs: [sampleLeg()], classes }] })
  const { view } = await openResults(undefined, '2027-01-05', { children: '7' })
  for (const search of [api.direct, api.lowestFares]) expect(vi.mocked(search).mock.lastCall?.[0].party).toBe('adult,child:7')
  const tiles = view.findAll<HTMLButtonElement>('[data-choice]').map((tile) => [tile.text(), tile.element.disabled])
  expect(tiles).toEqual([['Second¥720 left', false], ['FirstNot for these passengers', true], ['Sleeper¥5per adultWaitlist', false]])
  vi.mocked(api.lowestFares).mockResolvedValue([{ date: '2027-01-06', status: 'available', price: yuan(5), total: yuan(8) }])
  await view.get('[data-date="2027-01-06"]').trigger('click')
  await flushPromises()
  expect(view.get('[data-date="2027-01-06"]').text()).toContain('¥8')
})

it('leads back to an outward journey that can no longer be sold', async () => {
  const body = { code: 'product_sold_out', detail: 'Choose another fare', detail_zh: '已售完', field: 'outward' }
  vi.spyOn(api, 'direct').mockRejectedValue(new ApiError(await problemOf(new Response(JSON.stringify(body), { status: 409 }))))
  expect((await openResults()).view.text()).toMatch(/no longer available at that price.*Change outward/)
})

it('says that the prices include a promo code where it applies', async () => {
  sessionStorage.setItem('chepiao.form.1.search.privateParty', JSON.stringify({ promoCode: 'SPRING' }))
  onTestFinished(() => sessionStorage.clear())
  vi.spyOn(api, 'describeParty').mockResolvedValue({ party: 'coded', passengers: [{ type: 'adult', on_lap: false }] })
  vi.spyOn(api, 'direct').mockResolvedValue(withSeats(20))
  expect((await openResults()).view.text()).toContain('wherever it applies')
  expect(vi.mocked(api.describeParty).mock.lastCall?.[0].promo_code).toBe('SPRING')
})

it('says why the party of an address cannot be sold, and searches nothing', async () => {
  vi.spyOn(api, 'describeParty').mockRejectedValue(new ApiError({ code: 'invalid_field', status: 422, text: { zh: '原因', en: 'Not sold' }, field: 'passengers[1].type' }))
  const direct = vi.spyOn(api, 'direct')
  expect((await openResults(undefined, undefined, { types: 'pilot' })).view.get('[role=alert]').text()).toBe('Not sold')
  expect(direct).not.toHaveBeenCalled()
})

it('looks for journeys with changes by itself when nothing runs direct', async () => {
  vi.spyOn(api, 'direct').mockResolvedValue({ date: '2027-01-01', journeys: [] })
  const [journey] = withSeats(7).journeys
  vi.spyOn(api, 'planned').mockResolvedValue({ date: '2027-01-01', journeys: [{ ...journey!, legs: [...journey!.legs, ...journey!.legs] }] })
  const { view, router } = await openResults(undefined, '2027-01-01')
  await flushPromises()
  expect(router.currentRoute.value.query['changes']).toBe('1')
  expect(view.findAllComponents(JourneyCard)).toHaveLength(1)
  expect(view.text()).not.toContain('Include changes')
})

it.each([[0, 'Sold out'], [1, 'Not enough seats']])('shows a connection whose second leg has %i seats for two as "%s", and searches on for one with seats', async (left, text) => {
  vi.spyOn(api, 'direct').mockResolvedValue({ date: '2027-01-01', journeys: [] })
  const [journey] = withSeats(7).journeys
  const leg = (departure_id: string, available: number) => ({ ...sampleLeg(), departure_id, classes: withSeats(available).journeys[0]!.classes })
  const full = { ...journey!, legs: [leg('a', 7), leg('b', left)], cheapest: null }
  const slower = { ...journey!, legs: [leg('a', 7), leg('c', 7)], cheapest: { price: yuan(9), total: yuan(18), classes: ['second', 'second'] } }
  vi.spyOn(api, 'planned').mockImplementation((_query, onlyAvailable) => Promise.resolve({ date: '2027-01-01', journeys: [onlyAvailable ? slower : full] }))
  const { view } = await openResults(undefined, `2027-01-0${3 + left}`, { adults: '2', changes: '1' })
  await vi.waitFor(() => expect(view.findAll('article')).toHaveLength(2))
  const tiles = view.findAll<HTMLButtonElement>('[data-choice]').map((tile) => [tile.text(), tile.element.disabled])
  expect(tiles).toEqual([[text, true], [expect.stringContaining('¥18'), false]])
  expect(view.findAll('article li').map((each) => each.text().endsWith(text))).toEqual([false, true, false, false])
})

it('says that there is no service only after a search with changes', async () => {
  vi.spyOn(api, 'direct').mockResolvedValue({ date: '2026-12-31', journeys: [] })
  vi.spyOn(api, 'planned').mockResolvedValue({ date: '2026-12-31', journeys: [] })
  const { view } = await openResults(undefined, '2027-01-02')
  await flushPromises()
  expect(api.planned).toHaveBeenCalledOnce()
  expect(view.text()).toContain('No trains found')
})

it('does not call a day without direct trains one without service', async () => {
  vi.spyOn(api, 'direct').mockResolvedValue(withSeats(7))
  const { view } = await openResults()
  vi.mocked(api.lowestFares).mockResolvedValue([{ date: '2027-01-02', status: 'no_service', price: null }])
  await view.get('[data-date="2027-01-01"]').trigger('click')
  await flushPromises()
  expect(view.get('[data-date="2027-01-02"]').text()).toContain('No direct')
})
