import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { sampleOrder } from '@/test-samples'
import { ordersApi } from './api'
import OrderSearchResults from './OrderSearchResults.vue'

it('goes on after an empty page, and shows each booking once', async () => {
  const search = vi.spyOn(ordersApi, 'search')
  for (const [ids, next_cursor] of [[[], '9'], [['a', 'b'], '5'], [['a', 'c'], undefined]] as const) {
    search.mockResolvedValueOnce({ orders: ids.map((order_id) => sampleOrder({ order_id })), truncated: Boolean(next_cursor), next_cursor, up_to_date: true })
  }
  const view = mount(OrderSearchResults, { props: { text: 'Wang' }, global: { stubs: { OrderTable: true } } })
  await flushPromises()
  expect(view.text()).toContain('None of the recent orders')
  for (const cursor of ['9', '5']) {
    await view.findAll('button').at(-1)?.trigger('click')
    await flushPromises()
    expect(search).toHaveBeenLastCalledWith({ q: 'Wang', cursor })
  }
  expect(view.text()).toContain('3 bookings found')
  expect(view.text()).not.toContain('Show older')
})
