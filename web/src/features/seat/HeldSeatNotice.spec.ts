import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { useProductStore } from '@/features/product/productStore'
import { sampleCatalog, sampleExtra, sampleProduct, sampleTicket } from '@/test-samples'
import HeldSeatNotice from './HeldSeatNotice.vue'

const chair = sampleExtra({ code: 'chair', name_en: 'Wheelchair place', category: 'wheelchair' })
const seatMap = { coaches: [{ number: '02', seats: [{ label: '1A', kept_for: chair }, { label: '2A' }] }] } as Awaited<ReturnType<typeof api.seats>>

it.each([
  [1, chair, /^$/],
  [2, chair, /Seat 2A on .* isn’t one of those for “Wheelchair place”/],
  [2, sampleExtra(), /^$/],
])('warns only the holder of an extra with seats who is elsewhere: row %i', async (row, extra, text) => {
  setActivePinia(createPinia())
  useProductStore().catalog = sampleCatalog(sampleProduct('chair', 'Wheelchair place', { has_seats: true }))
  vi.spyOn(api, 'seats').mockResolvedValue(seatMap)
  const notice = mount(HeldSeatNotice, { props: { ticket: sampleTicket(row, { extras: [extra] }) } })
  await flushPromises()
  expect(notice.text()).toMatch(text)
})
