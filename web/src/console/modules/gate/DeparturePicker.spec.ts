import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { sampleChart } from '../departures/sampleChart'
import { gateApi } from './api'
import DeparturePicker from './DeparturePicker.vue'

vi.mock('./offlineStore', () => ({ useOfflineStore: () => ({ isOnline: true, lists: [] }) }))

it('marks a cancelled departure', async () => {
  setActivePinia(createPinia())
  const running = sampleChart().departure
  const departures = [running, { ...running, departure_id: 'other', status: 'cancelled' as const }]
  vi.spyOn(gateApi, 'departures').mockResolvedValue({ date: running.date, total: 2, up_to_date: true, departures })
  const picker = mount(DeparturePicker, { props: { heading: 'Departure' }, global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } } })
  await flushPromises()
  expect(picker.findAll('li').map((each) => /cancelled/i.test(each.text()))).toEqual([false, true])
})
