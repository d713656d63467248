import { config, flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { Booking, Settings } from '@/api/types'
import { useProductStore } from '@/features/product/productStore'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import { sampleBooking, sampleCatalog, sampleJourney, sampleJourneyLeg, sampleOrder, sampleProduct, sampleTicket, yuan } from '@/test-samples'
import ChangeForm from './ChangeForm.vue'
import ChangeSearch from './ChangeSearch.vue'
import JourneyRemedies from './JourneyRemedies.vue'
import SeatDialog from './SeatDialog.vue'

config.global.stubs = { RouterLink: { template: '<a><slot /></a>' }, ChangeSearch: true }

const quote = { order_id: 'abc', quote: 'q', valid_until: '', fee: yuan(0), to_pay: yuan(0), to_return: yuan(0), tickets: [] }
const refusal = (code: string) => new ApiError({ code, status: 409, text: { zh: code, en: code }, field: undefined })

beforeEach(() => {
  setActivePinia(createPinia())
  vi.spyOn(api, 'changeQuote').mockResolvedValue(quote)
})

async function press(view: VueWrapper, text: string) {
  await view.findAll('button').find((button) => button.text() === text)!.trigger('click')
  await flushPromises()
}

async function review(booking: Booking, pressed?: string) {
  const view = mount(ChangeForm, { props: { booking, journey: booking.journeys[0]!, pressed, settings: {} as Settings } })
  view.findComponent(ChangeSearch).vm.$emit('choose', [{ ...sampleJourneyLeg(), classes: [] }])
  await flushPromises()
  return view
}

const quoted = () => vi.mocked(api.changeQuote).mock.lastCall?.[1]

it('changes no tickets that were used at a gate', async () => {
  await review(sampleBooking({}, [sampleTicket(1, { checked_in: true }), sampleTicket(2), sampleTicket(3)]))
  expect(quoted()?.ticket_ids).toEqual(['abc-2', 'abc-3'])
})

it('moves a ticket to another seat by a change to its own leg', async () => {
  const change = vi.spyOn(api, 'change').mockResolvedValue(sampleOrder())
  vi.mocked(api.changeQuote).mockResolvedValue({ ...quote, to_pay: yuan(3) })
  const view = mount(SeatDialog, { props: { booking: sampleBooking(), ticket: sampleTicket(1) }, global: { stubs: { SeatPicker: true } } })
  expect(api.changeQuote).not.toHaveBeenCalled()
  const seats = [{ coach: '02', seat: '7F' }]
  await view.getComponent(SeatPicker).setValue(seats)
  await flushPromises()
  expect(view.text()).toContain('¥3 to pay')
  await press(view, 'Continue to payment')
  const legs = [{ departure_id: '24-20261231', from: 'VNP', to: 'AOH', class: 'second', seats }]
  expect(change).toHaveBeenCalledWith('abc', { ticket_ids: ['abc-1'], legs }, 'q', expect.any(String))
  expect(view.emitted('close')).toHaveLength(1)
})

it('says that a change gives back a discount', async () => {
  vi.mocked(api.changeQuote).mockResolvedValue({ ...quote, returned_discount: yuan(5) })
  expect((await review(sampleBooking())).text()).toContain('earlier refund or change: ¥5')
})

it('claims no limit on changes that the rules may not have', async () => {
  const text = (await review(sampleBooking())).text()
  expect(text).toMatch(/further change/i)
  expect(text).not.toMatch(/\bonce\b/)
})

it('offers to take everybody along when a child would be left alone', async () => {
  vi.mocked(api.changeQuote).mockRejectedValueOnce(refusal('child_alone'))
  const view = await review(sampleBooking({}, [sampleTicket(1), sampleTicket(2)]), 'abc-1')
  expect(quoted()?.ticket_ids).toEqual(['abc-1'])
  await press(view, 'Change for all passengers')
  expect(quoted()?.ticket_ids).toEqual(['abc-1', 'abc-2'])
  expect(view.text()).toContain('Nothing to pay')
})

it.each(['return_before_outward', 'journey_conflict'])('leads to the return when the new train would arrive after it: %s', async (code) => {
  vi.mocked(api.changeQuote).mockRejectedValueOnce(refusal(code))
  const outward = sampleJourney()
  const back = sampleJourney({ journey_id: 'abc-2', from: outward.to, to: outward.from }, [sampleTicket(2)])
  const view = await review(sampleBooking({ journeys: [outward, back] }, [sampleTicket(1), sampleTicket(2)]))
  expect(view.find('dialog a').text()).toBe('Change the journey to Beijing South first')
})

it('shows a new price before it is charged', async () => {
  const change = vi.spyOn(api, 'change').mockRejectedValue(refusal('quote_outdated'))
  const view = await review(sampleBooking())
  vi.mocked(api.changeQuote).mockResolvedValue({ ...quote, to_pay: yuan(20) })
  await press(view, 'Confirm change')
  expect(view.text()).toContain('¥20 to pay')
  expect(change).toHaveBeenCalledOnce()
})

it.each([
  ['Refund this journey', ['abc-2']],
  ['Refund journey and return', ['abc-2', 'abc-3']],
])('"%s" refunds the tickets of its offer in one request', async (label, ticketIds) => {
  vi.spyOn(api, 'alternatives').mockResolvedValue({ alternatives: [] })
  vi.spyOn(api, 'refundQuote').mockResolvedValue(quote)
  const refund = vi.spyOn(api, 'refund').mockResolvedValue(sampleOrder())
  const offer = (...ticket_ids: string[]) => ({ ticket_ids, amount: yuan(553 * ticket_ids.length), until: '2026-12-31T12:00:00+08:00' })
  const journey = sampleJourney({
    status: 'broken',
    legs: [sampleJourneyLeg({ state: 'lost' }), sampleJourneyLeg({ leg: 2, service: 'G7', state: 'unreachable', ticket_ids: ['abc-2'] })],
    remedies: { first_open_leg: 1, refund: offer('abc-2'), refund_with_return: offer('abc-2', 'abc-3') },
  })
  const view = mount(JourneyRemedies, { props: { journey, booking: sampleBooking({}, [1, 2, 3].map((n) => sampleTicket(n))) } })
  await press(view, label)
  expect(view.text()).toMatch(/G101 isn’t available.*breaks the connection.*G7.*No route has enough seats.*¥553 back.*¥1,106 back/)
  await press(view, 'Confirm refund')
  expect(refund).toHaveBeenLastCalledWith('abc', ticketIds, 'q', expect.any(String), undefined)
})

function brokenReturnTrip(to = sampleJourney().to) {
  const refund_with_return = { ticket_ids: ['abc-1', 'abc-2'], amount: yuan(1106), until: '2026-12-31T12:00:00+08:00' }
  const journey = sampleJourney({ to, status: 'broken', legs: [sampleJourneyLeg({ state: 'not_running' })], remedies: { first_open_leg: 1, refund_with_return } })
  const back = sampleJourney({ journey_id: 'abc-2', from: to, to: journey.from }, [sampleTicket(2)])
  return { journey, booking: sampleBooking({ journeys: [journey, back] }, [sampleTicket(1), sampleTicket(2)]) }
}

it('leads to a free change of the return when every new route arrives too late for it', async () => {
  vi.spyOn(api, 'alternatives').mockResolvedValue({ alternatives: [], refusal: { code: 'return_before_outward', detail: '', detail_zh: '' } })
  const view = mount(JourneyRemedies, { props: brokenReturnTrip() })
  await flushPromises()
  expect(view.text()).toContain('Move the return first, free of charge')
  expect(view.get('a').text()).toBe('Change the journey to Beijing South first')
})

it('warns that the return keeps its station, and that a free change counts too', async () => {
  const view = await review(brokenReturnTrip({ ...sampleJourney().to, code: 'OLD', name_en: 'Oldtown' }).booking)
  expect(view.text()).toMatch(/return still leaves from Oldtown.*further change/)
})

it('offers to leave behind an extra that the new train has no room for', async () => {
  useProductStore().catalog = sampleCatalog(sampleProduct('bicycle', 'Bicycle'))
  vi.mocked(api.changeQuote).mockRejectedValueOnce(new ApiError({ ...refusal('extra_sold_out').problem, field: 'extras.bicycle' }))
  const view = await review(sampleBooking())
  await view.get('[value=bicycle]').setValue(true)
  await flushPromises()
  expect(quoted()?.without_extras).toEqual(['bicycle'])
  expect(view.text()).toContain('Remove “Bicycle” from the new tickets')
})
