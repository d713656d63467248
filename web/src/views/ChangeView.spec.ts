import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { routes } from '@/app/router'
import { sampleOrder, sampleOrderLeg, sampleTicket } from '@/test-samples'
import ChangeView from './ChangeView.vue'

it('changes no tickets that were used at a gate', async () => {
  setActivePinia(createPinia())
  const tickets = [sampleTicket(1, { checked_in: true }), sampleTicket(2), sampleTicket(3)]
  vi.spyOn(api, 'order').mockResolvedValue(sampleOrder({ tickets }))
  vi.spyOn(api, 'journeys').mockResolvedValue([])
  const router = createRouter({ history: createMemoryHistory(), routes })
  const view = mount(ChangeView, { props: { id: 'abc' }, global: { plugins: [router] } })
  await flushPromises()
  expect(view.findAll('fieldset label').map((label) => label.text())).toEqual(['Passenger 2', 'Passenger 3'])
})

it('looks for the offered train on its own day, for the whole party', async () => {
  setActivePinia(createPinia())
  const { from, to } = sampleTicket(1)
  const alternative = { departure_id: '25-20270101', service: 'G103', from, to, departs_at: '2027-01-01T07:00:00+08:00', arrives_at: '2027-01-01T12:00:00+08:00' }
  vi.spyOn(api, 'order').mockResolvedValue(sampleOrder({ legs: [sampleOrderLeg({ alternative })], tickets: [sampleTicket(1), sampleTicket(2)] }))
  const journeys = vi.spyOn(api, 'journeys').mockResolvedValue([])
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push('/?offered=1')
  const view = mount(ChangeView, { props: { id: 'abc' }, global: { plugins: [router] } })
  await flushPromises()
  expect(journeys).toHaveBeenLastCalledWith({ from: 'VNP', to: 'AOH', date: '2027-01-01' }, expect.anything())
  expect(view.findAll<HTMLInputElement>('fieldset input').map(({ element }) => element.checked)).toEqual([true, true])
})
