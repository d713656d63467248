import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import * as client from '@/api/client'
import { sampleOrder, samplePass } from '@/test-samples'
import PassCard from './PassCard.vue'

vi.mock('@/features/offline/savedTrips', () => ({ savedPassBarcode: async () => undefined }))
vi.mock('@/features/ticket/fetchBarcode', () => ({ fetchPassBarcode: async () => '<svg></svg>' }))

it.each([
  [true, 'You need no reservation'],
  [undefined, 'Reserve a seat for each ride'],
])('says whether a pass has to reserve, if without_reservation is %s', async (without_reservation, hint) => {
  setActivePinia(createPinia())
  const card = samplePass()
  vi.spyOn(client, 'get').mockResolvedValue({ products: [{ code: card.code, without_reservation }] } as never)
  const view = mount(PassCard, { props: { order: sampleOrder({ status: 'TICKETED' }), card } })
  await flushPromises()
  expect(view.text()).toContain(hint)
})
