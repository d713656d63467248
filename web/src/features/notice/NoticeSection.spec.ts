import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { Notice } from '@/api/types'
import { useNoticeStore } from '@/stores/notices'
import { useOrderStore } from '@/stores/orders'
import { sampleNotice, sampleOrder, yuan } from '@/test-samples'
import NoticeSection from './NoticeSection.vue'

beforeEach(() => {
  localStorage.clear()
  setActivePinia(createPinia())
})

async function shown(notices: Notice[], next_cursor: number | null = null) {
  vi.spyOn(api, 'notices').mockResolvedValue({ notices, next_cursor })
  const view = mount(NoticeSection, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  return view
}
const orders = (view: Awaited<ReturnType<typeof shown>>) =>
  view.findAllComponents(RouterLinkStub).map((link) => (link.props('to') as { params: { id: string } }).params.id)

it('says what happened, what came back, and leads to the booking', async () => {
  useOrderStore().byId.set('abc', sampleOrder())
  const view = await shown([sampleNotice(1, { kind: 'moved', new_order_id: 'def', returned: yuan(20) })])
  expect(view.text()).toContain('moved you to another one')
  expect(view.text()).toContain('Refund: ¥20')
  expect(view.text()).toContain('G101 Beijing South → Shanghai Hongqiao')
  expect(orders(view)).toEqual(['abc'])
})

it('speaks of no money when none came back', async () => {
  expect((await shown([sampleNotice(1)])).text()).not.toContain('¥')
})

it('takes no room when nothing happened', async () => {
  expect((await shown([])).find('section').exists()).toBe(false)
})

it('loads older notices', async () => {
  const view = await shown([5, 4, 3, 2].map((number) => sampleNotice(number)), 2)
  expect(view.findAll('li')).toHaveLength(4)
  vi.mocked(api.notices).mockResolvedValue({ notices: [sampleNotice(1)], next_cursor: null })
  await view.find('button').trigger('click')
  await flushPromises()
  expect(api.notices).toHaveBeenLastCalledWith(2)
  expect(view.findAll('li')).toHaveLength(5)
  expect(view.find('button').exists()).toBe(false)
})

it('marks what is new until it is left, and counts it as seen', async () => {
  const view = await shown([sampleNotice(1)])
  expect(view.text()).toContain('New')
  expect(useNoticeStore().unseen).toBe(0)
  view.unmount()
  expect((await shown([sampleNotice(1)])).text()).not.toContain('New')
})
