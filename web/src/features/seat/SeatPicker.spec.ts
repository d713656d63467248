import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleLeg } from '@/test-samples'
import SeatPicker from './SeatPicker.vue'

async function picker(holders: number, picked: string[]) {
  setActivePinia(createPinia())
  const kept_for = { code: 'chair', name: '', name_en: 'Wheelchair place', category: 'wheelchair' }
  const seats = ['1A', '1B', '1C'].map((label, column) => ({ label, row: 1, column, position: 'window', status: 'free', ...(column < 2 && { kept_for }) }))
  vi.spyOn(api, 'seats').mockResolvedValue({ coaches: [{ number: '01', seats }] } as Awaited<ReturnType<typeof api.seats>>)
  const modelValue = picked.map((seat) => ({ coach: '01', seat }))
  const view = mount(SeatPicker, { props: { leg: sampleLeg(), classCode: 'second', wanted: picked.length, version: '', modelValue, holders: () => holders } })
  await flushPromises()
  return view
}

it.each([[0, ['1A', '1B']], [1, ['1B']], [2, []]])('with %i holders of an extra, names the seats that the party cannot have', async (holders, refused) => {
  expect((await picker(holders, ['1A', '1B'])).findAll('[role=alert]').map((alert) => alert.text().split(' ')[1])).toEqual(refused)
})

it.each([[1, '1C', true], [1, '1B', false], [0, '1C', false]])('with %i holders on %s, warns that a seat of the extra is passed over: %s', async (holders, seat, warns) => {
  expect((await picker(holders, [seat])).text().includes('will sit elsewhere')).toBe(warns)
})
