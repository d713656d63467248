import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { beforeSampleTrip, sampleBooking, sampleOrder, sampleOrderLeg, sampleTicket } from '@/test-samples'
import { ordersApi } from './api'
import OrderTickets from './OrderTickets.vue'

const show = () => mount(OrderTickets, { props: { booking: sampleBooking({}, [sampleTicket(1), sampleTicket(2)]) }, global: { stubs: { RouterLink: RouterLinkStub } } })

it('loads names and documents only on request', async () => {
  await signInWith('getPassengers')
  const passengers = vi.spyOn(ordersApi, 'passengers').mockResolvedValue({
    passengers: [
      { ticket_id: 'abc-1', name: '王伟', document_type: 'resident_id', document_number: '11010519491231002X' },
      { ticket_id: 'abc-2', name: '', document_type: null, document_number: '' },
    ],
  })
  const view = show()
  expect(view.text()).toContain('audit log')
  expect(passengers).not.toHaveBeenCalled()
  await view.get('button').trigger('click')
  await flushPromises()
  const [first, second] = view.findAll('li').map((row) => row.text())
  expect(first).toMatch(/王伟.*Chinese resident ID card 11010519491231002X/)
  expect(second).toMatch(/^No name/)
})

it('does not offer them without the permission', async () => {
  await signInWith('getAnyBooking')
  expect(show().find('button').exists()).toBe(false)
})

it.each([
  [beforeSampleTrip, undefined, true],
  [beforeSampleTrip, true, false],
  ['2026-12-31T07:00:00+08:00', undefined, false],
] as const)('at %s, with checked_in %s, promises a free refund: %s', async (now, checked_in, promises) => {
  await signInWith('getAnyBooking')
  vi.setSystemTime(now)
  const booking = sampleBooking({ orders: [sampleOrder({ legs: [sampleOrderLeg({ fee_free: true })], tickets: [sampleTicket(1, { checked_in })] })] })
  expect(mount(OrderTickets, { props: { booking }, global: { stubs: { RouterLink: RouterLinkStub } } }).text().includes('Free refund')).toBe(promises)
})
