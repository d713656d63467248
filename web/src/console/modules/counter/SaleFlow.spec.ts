import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { useSessionStore } from '@/stores/session'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { sampleOrder } from '@/test-samples'
import { counterApi } from './api'
import SaleFlow from './SaleFlow.vue'

vi.mock('./SaleResult.vue', () => ({ default: { render: () => null } }))
vi.mock('./TenderForm.vue', () => ({ default: { render: () => null } }))

it.each([['TICKETED', false], ['RESERVED', true]] as const)('knows whether a %s sale is unfinished before a reload has read it', async (status, expected) => {
  await signInWith()
  sessionStorage.setItem(`chepiao.counter.order.${useSessionStore().username}`, JSON.stringify({ orderId: 'abc' }))
  const read = vi.spyOn(counterApi, 'order').mockResolvedValue({ ...sampleOrder(), status })
  const page = { render: () => h(SaleFlow) }
  ;(await mountPage(page)).view.unmount()
  read.mockReturnValue(new Promise(() => {}))
  const { view } = await mountPage(page)
  expect(view.findComponent(SaleFlow).vm.isUnfinished()).toBe(expected)
})
