import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { get } from '@/api/client'
import { sampleOrder, samplePass } from '@/test-samples'
import CardDetails from './CardDetails.vue'

vi.mock('@/api/client', async (original) => ({ ...(await original<object>()), get: vi.fn() }))

it.each([true, undefined])('offers no seat for a pass whose payment was reversed: %s', async (blocked) => {
  setActivePinia(createPinia())
  vi.mocked(get).mockResolvedValue({ blocked } as never)
  const props = { order: sampleOrder({ status: 'TICKETED' }), card: samplePass({ last_day: '2099-01-01' }) }
  const page = mount(CardDetails, { props, global: { stubs: { RouterLink: RouterLinkStub, PassCard: true } } })
  await flushPromises()
  expect([page.text().includes('was reversed'), page.text().includes('Reserve a seat')]).toEqual([!!blocked, !blocked])
})
