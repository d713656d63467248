import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleLeg } from '@/test-samples'
import SeatPicker from './SeatPicker.vue'

it.each([[0, ['1A', '1B']], [1, ['1B']], [2, []]])('with %i holders of an extra, names the seats that the party cannot have', async (holders, refused) => {
  setActivePinia(createPinia())
  const kept_for = { code: 'chair', name: '', name_en: 'Wheelchair place', category: 'wheelchair' }
  const seats = ['1A', '1B'].map((label, column) => ({ label, row: 1, column, position: 'window', status: 'free', kept_for }))
  vi.spyOn(api, 'seats').mockResolvedValue({ coaches: [{ number: '01', seats }] } as Awaited<ReturnType<typeof api.seats>>)
  const modelValue = seats.map(({ label }) => ({ coach: '01', seat: label }))
  const view = mount(SeatPicker, { props: { leg: sampleLeg(), classCode: 'second', wanted: 2, version: '', modelValue, holders: () => holders } })
  await flushPromises()
  expect(view.findAll('[role=alert]').map((alert) => alert.text().split(' ')[1])).toEqual(refused)
})
