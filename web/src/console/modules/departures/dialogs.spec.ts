import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import * as client from '@/api/client'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import { sampleLeg, yuan } from '@/test-samples'
import AnnounceDialog from './AnnounceDialog.vue'
import { type ChangeKind, departuresApi } from './api'
import ChangeDialog from './ChangeDialog.vue'
import { sampleChart } from './sampleChart'

const path = { id: '24-20261231' }

beforeEach(() => {
  setActivePinia(createPinia())
  const journey = (service: string, available = 9) => ({
    legs: [sampleLeg({ departure_id: service, service })], classes: [{ class: 'second', name: '二等座', name_en: 'Second class', available, price: yuan(553) }],
    duration_minutes: 325, fares_assumed: false, formation_assumed: false,
  })
  vi.spyOn(api, 'journeys').mockResolvedValue([journey('G103'), journey('G105'), journey('G107', 0)])
  vi.spyOn(departuresApi, 'impact').mockResolvedValue({ passengers: 12, orders: 7, tickets: 12, without_place: 2, waiting_orders: 3, without_extra_seat: 1 })
  vi.spyOn(client, 'post').mockClear().mockResolvedValue({})
})

async function opened(kind: ChangeKind) {
  const view = mount(ChangeDialog, { props: { kind, chart: sampleChart() } })
  await flushPromises()
  return view
}
const button = (view: Awaited<ReturnType<typeof opened>>, text: string) => view.findAll('button').find((each) => each.text().includes(text))
async function submit(view: Pick<Awaited<ReturnType<typeof opened>>, 'get'>) {
  await flushPromises()
  await view.get('form').trigger('submit')
  await flushPromises()
}

it('says whom a cancellation affects before anything happens', async () => {
  const view = await opened('cancel')
  expect(view.text()).toMatch(/cannot be undone.*Passengers affected: 12 \(orders: 7\).*Waitlist orders affected: 3/)
  expect(client.post).not.toHaveBeenCalled()
  await submit(view)
  expect(client.post).toHaveBeenCalledExactlyOnceWith('/admin/departures/{id}/cancel', { path, body: { move_to: [], keep_tickets: true } })
  expect(view.emitted('changed')).toHaveLength(1)
})

it('can still cancel when the counts cannot be loaded', async () => {
  vi.mocked(departuresApi.impact).mockRejectedValue(new ApiError(networkProblem))
  const view = await opened('cancel')
  expect(view.get('[role=alert]').text()).toContain('can’t reach the server')
  await submit(view)
  expect(client.post).toHaveBeenCalledOnce()
})

it('moves passengers to the departures chosen, in that order, and offers none without seats', async () => {
  const view = await opened('cancel')
  expect(button(view, 'G107')).toBeUndefined()
  for (const train of ['G105', 'G103']) await button(view, train)?.trigger('click')
  expect(view.findAll('ol li').map((item) => item.text().slice(0, 4))).toEqual(['G105', 'G103'])
  await submit(view)
  expect(client.post).toHaveBeenCalledWith('/admin/departures/{id}/cancel', { path, body: { move_to: ['G105', 'G103'], keep_tickets: true } })
})

it('shortens only to less than it runs now', async () => {
  const view = await opened('shorten')
  expect(button(view, 'Shorten route')?.attributes('disabled')).toBeDefined()
  await view.findAll('select')[1]?.setValue('2')
  await submit(view)
  expect(client.post).toHaveBeenCalledWith('/admin/departures/{id}/shorten', { path, body: { from: 'VNP', to: 'NKH', move_to: [], keep_tickets: true } })
})

it('offers other coaches than those it has', async () => {
  vi.spyOn(departuresApi, 'formations').mockResolvedValue([{ name: 'CR400AF', seats: 576 }, { name: 'CRH2A', seats: 610 }])
  const view = await opened('restock')
  expect(view.findAll('option').map((option) => option.text())).toEqual(['CRH2A (610 seats)'])
  expect(view.text()).toMatch(/without a seat: at least 2.*without their wheelchair seat.*extra: 1/)
  await submit(view)
  expect(client.post).toHaveBeenCalledWith('/admin/departures/{id}/restock', { path, body: { formation: 'CRH2A', move_to: [], keep_tickets: true } })
})

it('sends a delay only when it is a number of minutes', async () => {
  const view = mount(AnnounceDialog, { props: { what: 'delay', stop: 1, chart: sampleChart() } })
  for (const typed of ['', '-5', '2881', ' ２５ ']) {
    await view.get('input').setValue(typed)
    await submit(view)
  }
  expect(client.post).toHaveBeenCalledExactlyOnceWith('/admin/departures/{id}/delay', { path, body: { from: 'JGK', minutes: 25 } })
})
