import { flushPromises, mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { Ticket, TicketActions } from '@/api/types'
import { refusedAction, sampleActions, sampleExtra, sampleTicket, yuan } from '@/test-samples'
import TicketCard from './TicketCard.vue'

function card(changes: Partial<Ticket>, actions: Partial<TicketActions> = {}) {
  const ticket = sampleTicket(1, changes)
  return mount(TicketCard, { props: { ticket, actions: sampleActions(ticket, actions) } })
}

const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"><path d="M0 0h1v1z"/></svg>'

beforeEach(() => {
  setActivePinia(createPinia())
  vi.spyOn(api, 'ticketCode').mockResolvedValue(svg)
})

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
  expect(offers({})).toEqual(['Choose a seat', 'Change', 'Refund'])
  expect(offers({ checked_in: true })).toEqual([])
  expect(card({ checked_in: true }).text()).toContain('Used')
})

it('offers another seat only to whoever has one', () => {
  expect(card({ extras: [sampleExtra({ category: 'seat_choice' })] }).text()).toContain('Change seat')
  expect(card({ coach: '', seat: '', place: 'lap' }).text()).not.toMatch(/Choose a seat|Seat choice/)
})

it('shows the cost and deadline of an action, and the reason of a refusal once', () => {
  const refund = { allowed: true, fee: yuan(53), to_return: yuan(500), until: '2026-12-30T06:15:00+08:00' }
  const rows = card({}, { refund, change: refusedAction('Changed once already'), seat: refusedAction('Changed once already') }).findAll('dt, dd')
  expect(rows.map((each) => each.text())).toEqual(['Seat choice, Change', 'Changed once already', 'Refund', expect.stringMatching(/^¥500 back · ¥53 fee · Before .*30.* 06:15$/)])
})

it('names a lost discount apart from the fee', () => {
  expect(card({}, { refund: { allowed: true, fee: yuan(8), lost_discount: yuan(5) } }).text()).toMatch(/¥3 fee · Discount that your other tickets lose: ¥5/)
})

it('warns of a seat away from the wheelchair place', () => {
  expect(card({}, { seat_away_from: { code: 'chair', name: '', name_en: 'Wheelchair place' } }).text()).toContain('isn’t one of those for “Wheelchair place”')
})

it('says that a child’s companion is refunded with the child', () => {
  expect(card({}, { refund: refusedAction('', 'child_alone') }).get('dd').text()).toBe('Only together with the tickets of children or companions')
})

it('names a pass beside the fare for the rest of the ride, and a discount of any kind', () => {
  const names = (name_en: string) => ({ code: name_en, name: '', name_en })
  const discounts = [{ kind: 'kept' as const, amount: yuan(5) }, { kind: 'loyalty' as never, amount: yuan(2) }]
  const lines = card({ pass: { ...names('Ten trips'), pass_id: 'p' }, product: names('Flex'), discounts }).findAll('li')
  expect(lines.map((line) => line.text())).toEqual(['Ten trips', 'Flex', 'Discount kept from earlier tickets · −¥5', 'Discount · −¥2'])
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
