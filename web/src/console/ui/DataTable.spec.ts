import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { defineComponent, h, type Component } from 'vue'
import { createMemoryHistory, createRouter, RouterView } from 'vue-router'
import { ApiError, networkProblem } from '@/api/problem'
import { useList } from '../composables/useList'
import DataTable from './DataTable.vue'

const columns = [{ id: 'name', header: 'Name', sortable: true }, { id: 'seats', header: 'Seats', sortable: true, numeric: true }]
const rows = [{ name: 'G10', seats: 5 }, { name: 'G2', seats: 7 }]

async function show(address: string, load = vi.fn(async ({ cursor }) => ({ rows, next: `${cursor}x` }))) {
  let list!: ReturnType<typeof useList<Awaited<ReturnType<typeof load>>, { status: string }>>
  const page = defineComponent(() => {
    list = useList({ filters: { status: '' }, sort: 'name', load })
    return () => h(DataTable as Component, { label: 'Trains', columns, list })
  })
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: page }] })
  await router.push(address)
  const view = mount(RouterView, { global: { plugins: [router] } })
  await flushPromises()
  const press = async (text: string) => {
    await view.findAll('button').find((each) => each.text() === text)!.trigger('click')
    await flushPromises()
  }
  return { view, list, load, router, press, address: () => router.currentRoute.value.fullPath, lastQuery: () => load.mock.lastCall![0] }
}

it('takes filter, sort and page from the URL, in one request', async () => {
  const { load, lastQuery, view } = await show('/?status=open&sort=-seats&cursor=x')
  expect(load).toHaveBeenCalledOnce()
  expect(lastQuery()).toEqual({ status: 'open', sort: '-seats', cursor: 'x' })
  expect(view.get('[aria-sort=descending]').text()).toBe('Seats')
})

it('keeps paging in the URL, and starts again for another sort or filter', async () => {
  const { press, address, list, lastQuery } = await show('/')
  await press('Next')
  await press('Next')
  expect(address()).toBe('/?cursor=xx')
  await press('Previous')
  expect(address()).toBe('/?cursor=x')
  await press('Seats')
  expect(address()).toBe('/?sort=-seats')
  await press('Next')
  list.filters.status = 'open'
  await flushPromises()
  expect(lastQuery()).toEqual({ status: 'open', sort: '-seats', cursor: '' })
})

it('follows a link to the same page', async () => {
  const { router, lastQuery, address } = await show('/?cursor=x')
  await router.push('/?status=open&cursor=y')
  await flushPromises()
  expect(lastQuery()).toEqual({ status: 'open', sort: 'name', cursor: 'y' })
  expect(address()).toBe('/?status=open&cursor=y')
})

it('shows an error that can be retried, and offers to clear filters that match nothing', async () => {
  const { view, press, address } = await show('/?status=open', vi.fn().mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValue({ rows: [] }))
  expect(view.get('[role=alert]').text()).toContain('can’t reach the server')
  await press('Try again')
  await press('Clear filters')
  expect(address()).toBe('/')
  expect(view.text()).toBe('Nothing here yet')
})

it('sorts rows that are all there by itself', async () => {
  const router = createRouter({ history: createMemoryHistory(), routes: [{ path: '/', component: { render: () => null } }] })
  const view = mount(DataTable as Component, { props: { label: 'Trains', columns, rows }, global: { plugins: [router] } })
  await view.get('th button').trigger('click')
  expect(view.findAll('td:first-child').map((cell) => cell.text())).toEqual(['G2', 'G10'])
})
