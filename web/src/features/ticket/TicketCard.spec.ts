import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleTicket } from '@/test-samples'
import TicketCard from './TicketCard.vue'

const card = (changes: Parameters<typeof sampleTicket>[1]) =>
  mount(TicketCard, { props: { ticket: sampleTicket(1, changes), canChange: true, canRefund: true } })

const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"><path d="M0 0h1v1z"/></svg>'

beforeEach(() => void vi.spyOn(api, 'ticketCode').mockResolvedValue(svg))

it('says where one sits, or why there is no seat', () => {
  expect(card({}).text()).toContain('Coach 02, 1A')
  const without = { coach: '', seat: '' }
  expect(card({ ...without, place: 'standing' }).text()).toContain('Standing')
  expect(card({ ...without, place: 'none' }).text()).toContain('Being reseated')
  expect(card({ ...without, place: 'none' }).text()).not.toContain('Coach')
})

it('marks a test ticket', () => {
  expect(card({ test: true }).text()).toContain('Test ticket')
  expect(card({}).text()).not.toContain('Test ticket')
})

it('offers no refund and no change once it was used at a gate', () => {
  const offers = (changes: Parameters<typeof card>[0]) => card(changes).findAll('button').map((b) => b.text()).slice(1)
  expect(offers({})).toEqual(['Change', 'Refund'])
  expect(offers({ checked_in: true })).toEqual([])
  expect(card({ checked_in: true }).text()).toContain('Used')
})

it('shows its code large, with what a conductor asks for', async () => {
  const view = card({})
  await flushPromises()
  await view.find('button').trigger('click')
  const dialog = view.find('dialog')
  expect(dialog.find('[role="img"] path').exists()).toBe(true)
  for (const text of ['G101', 'Coach 02, 1A', 'Passenger 1']) expect(dialog.text()).toContain(text)
  expect(api.ticketCode).toHaveBeenCalledExactlyOnceWith('abc', 1)
})
