import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { get, post } from '@/api/client'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import type { Ticket } from '@/api/types'
import { sampleBooking, sampleExtra, sampleJourney, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import ExtrasDialog from './ExtrasDialog.vue'

vi.mock('@/api/client', async (original) => ({ ...(await original<object>()), get: vi.fn(), post: vi.fn() }))

const bicycle = [{ code: 'bicycle', quantity: 1 }]
const meal = sampleExtra({ code: 'meal', name_en: 'Meal', category: 'other' })

beforeEach(() => {
  setActivePinia(createPinia())
  vi.mocked(get).mockImplementation((async (_: string, { path }: { path: { id: string } }) => ({ extras: [sampleExtra({ available: path.id === 'full' ? 0 : 2 }), meal] })) as never)
  vi.mocked(post).mockResolvedValue({ quote: 'q', fee: yuan(0), to_pay: yuan(9), to_return: yuan(0) } as never)
  vi.spyOn(api, 'changeExtras').mockResolvedValue(sampleOrder())
})

async function tick(view: VueWrapper, label: string, isChecked = true): Promise<void> {
  await view.findAll('label').find((each) => each.text().startsWith(label))!.get('input').setValue(isChecked)
  await flushPromises()
}

// The dialog of the first of two legs, with `extra` chosen.
async function open(second: Partial<Ticket> = {}, extra = 'Bicycle'): Promise<VueWrapper> {
  const tickets = [sampleTicket(1), sampleTicket(2, { service: 'G7', ...second })]
  const journey = sampleJourney({}, tickets)
  journey.passengers = [{ ...journey.passengers[0]!, ticket_ids: tickets.map(({ ticket_id }) => ticket_id) }]
  const view = mount(ExtrasDialog, { props: { booking: sampleBooking({ journeys: [journey] }, tickets), ticket: tickets[0]! } })
  await flushPromises()
  await tick(view, extra)
  return view
}

async function confirm(view: VueWrapper): Promise<unknown[]> {
  vi.mocked(api.changeExtras).mockClear()
  await view.findAll('button').at(-1)!.trigger('click')
  await flushPromises()
  return vi.mocked(api.changeExtras).mock.calls.map(([id, body]) => [id, body])
}

const onFirstLegOnly = ['abc', { tickets: [{ ticket_id: 'abc-1', extras: bicycle }], part_of_journey: true, quote: 'q' }]

it('adds a bicycle to all legs of the journey', async () => {
  expect(await confirm(await open())).toEqual([['abc', { tickets: [{ ticket_id: 'abc-1', extras: bicycle }, { ticket_id: 'abc-2', extras: bicycle }], quote: 'q' }]])
})

it('adds a meal to its own leg only', async () => {
  expect(await confirm(await open({}, 'Meal'))).toEqual([['abc', { tickets: [{ ticket_id: 'abc-1', extras: [{ code: 'meal', quantity: 1 }] }], quote: 'q' }]])
})

it('adds a bicycle to one leg when asked to', async () => {
  const view = await open()
  await tick(view, 'Apply to all legs', false)
  expect(await confirm(view)).toEqual([onFirstLegOnly])
})

it('names the leg that has no room, and goes on only with consent', async () => {
  const view = await open({ departure_id: 'full' })
  expect(view.text()).toContain('“Bicycle” is not available on G7 · Beijing South → Shanghai Hongqiao')
  expect(await confirm(view)).toEqual([])
  await tick(view, 'Continue for part')
  expect(await confirm(view)).toEqual([onFirstLegOnly])
})

it('sends one request for each order, and repeats only the one that failed', async () => {
  const view = await open({ ticket_id: 'def-1' })
  expect(view.text()).toContain('¥18 to pay')
  const onSecondLeg = ['def', { tickets: [{ ticket_id: 'def-1', extras: bicycle }], part_of_journey: true, quote: 'q' }]
  vi.mocked(api.changeExtras).mockResolvedValueOnce(sampleOrder()).mockRejectedValueOnce(new ApiError(networkProblem))
  expect(await confirm(view)).toEqual([onFirstLegOnly, onSecondLeg])
  expect(view.text()).toContain('Only part of the journey has been changed')
  expect(await confirm(view)).toEqual([onSecondLeg])
  expect(view.emitted('close')).toHaveLength(1)
})
