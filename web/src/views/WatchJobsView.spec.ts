import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleOrder, sampleWatchJob, yuan } from '@/test-samples'
import WatchJobsView from './WatchJobsView.vue'

beforeEach(() => void setActivePinia(createPinia()))

it.each([
  [{}, 'Watching', 'Stop watching'],
  [{ status: 'ORDERED', order_id: 'abc', order_status: 'RESERVED' }, 'Awaiting payment', 'Pay now'],
  [{ status: 'ORDERED', order_id: 'abc', order_status: 'EXPIRED' }, 'Expired unpaid', 'View booking'],
  [{ waitlist_order_id: 'abc', waitlist_order_status: 'INIT' }, 'Deposit due', 'Pay now'],
  [{ status: 'STOPPED', waitlist_order_id: 'abc', waitlist_order_status: 'TICKETED' }, 'Confirmed', 'View tickets'],
] as const)('shows a job by where its order stands: %o', async (changes, status, action) => {
  vi.spyOn(api, 'watchJobs').mockResolvedValue([sampleWatchJob(changes)])
  vi.spyOn(api, 'order').mockResolvedValue(sampleOrder({ due: yuan(553), hold_expires_at: '2026-12-17T18:10:00+08:00', booking_reference: 'ABCD2345' }))
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  expect(view.text()).toContain('Beijing South → Shanghai Hongqiao')
  expect(view.text()).toContain('You have another order to pay')
  expect(view.find('article [role=status]').text()).toBe(status)
  expect(view.find('article a, article button').text()).toBe(action)
  expect(/Pay ¥553 by .*ABCD2345/.test(view.text())).toBe(action === 'Pay now')
  expect(view.text().includes('will not book again')).toBe(status === 'Expired unpaid')
})

it('names who is left after a partial order, and the trains that are late or cancelled', async () => {
  vi.spyOn(api, 'watchJobs').mockResolvedValue([sampleWatchJob({
    order_id: 'abc', order_status: 'TICKETED', wish: { ...sampleWatchJob().wish, arrives_by: '18:00' },
    party: [{ name: 'Lin', status: 'ORDERED', order_id: 'abc', order_status: 'TICKETED' }, { name: 'Tao', status: 'WAITING' }],
    disruptions: [{ service: 'G1', date: '2026-12-24', cancelled: false, delay_minutes: 25 }, { service: 'G3', date: '2026-12-24', cancelled: true, delay_minutes: 0 }],
  })])
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  expect(view.find('article [role=status]').text()).toBe('Partly booked')
  expect(view.findAll('[aria-label=Passengers] li').map((each) => each.text())).toEqual(['LinConfirmed', 'TaoStill looking'])
  expect(view.text()).toMatch(/arriving by 18:00.*G1 on .* is 25 min late.*G3 on .* is cancelled/)
})

it('shows nobody with a ticket once the train of an ended job is cancelled', async () => {
  vi.spyOn(api, 'watchJobs').mockResolvedValue([sampleWatchJob({
    status: 'ORDERED', order_id: 'abc', order_status: 'CANCELLED',
    party: [
      { name: 'Ada', status: 'WAITING', order_id: 'own', order_status: 'REFUNDED' },
      { name: 'Lin', status: 'ORDERED', order_id: 'abc', order_status: 'CANCELLED' },
      { name: 'Tao', status: 'TICKETED' },
    ],
    disruptions: [{ service: 'G3', date: '2026-12-24', cancelled: true, delay_minutes: 0 }],
  })])
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  expect(view.find('article [role=status]').text()).toBe('Booking cancelled')
  expect(view.findAll('[aria-label=Passengers] li').map((each) => each.text())).toEqual(['AdaRefunded', 'LinBooking cancelled', 'TaoHad a ticket from another account'])
  expect(view.text()).toMatch(/G3 on .* is cancelled/)
})

it('shows a window across midnight and the numbers that match no train', async () => {
  const wish = { ...sampleWatchJob().wish, leaves_from: '22:00', leaves_until: '02:00' }
  vi.spyOn(api, 'watchJobs').mockResolvedValue([sampleWatchJob({ wish, unmatched_services: ['G77'] })])
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  expect(view.text()).toContain('22:00–02:00 the next day')
  expect(view.text()).toContain('No train on this route and these dates matches G77')
})

it('stops a job', async () => {
  vi.spyOn(api, 'watchJobs').mockResolvedValue([sampleWatchJob()])
  const stop = vi.spyOn(api, 'stopWatchJob').mockResolvedValue(undefined)
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  await view.findAll('button').find((button) => button.text() === 'Stop watching')!.trigger('click')
  expect(stop).toHaveBeenCalledWith('00c0ffee00c0ffee')
})

it('sends nothing that is half filled in', async () => {
  vi.spyOn(api, 'watchJobs').mockResolvedValue([])
  const add = vi.spyOn(api, 'addWatchJob')
  const view = mount(WatchJobsView, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  await view.find('button').trigger('click')
  await view.find('form').trigger('submit')
  expect(add).not.toHaveBeenCalled()
  expect(view.text()).toContain('Choose a class')
})
