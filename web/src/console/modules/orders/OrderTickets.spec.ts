import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { signInWith } from '@/test-access'
import { refusedAction, sampleActions, sampleBooking, sampleOrder, sampleOrderLeg, sampleTicket, yuan } from '@/test-samples'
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
  [{ allowed: true, to_return: yuan(553) }, true, '¥553 back'],
  [refusedAction('The train has left'), false, 'The train has left'],
])('promises a free refund only if the server allows one, and says why not: %j', async (refund, promises, text) => {
  await signInWith('getAnyBooking')
  const booking = sampleBooking({ orders: [sampleOrder({ legs: [sampleOrderLeg({ fee_free: true })] })], actions: [sampleActions(sampleTicket(1), { refund })] })
  const shown = mount(OrderTickets, { props: { booking }, global: { stubs: { RouterLink: RouterLinkStub } } }).text()
  expect(shown.includes('Free refund')).toBe(promises)
  expect(shown).toContain(text)
})
