import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import * as eventStream from '@/api/eventStream'
import { ApiError } from '@/api/problem'
import { lapInfant } from '@/features/passenger/passengerKind'
import { useDraftStore } from '@/stores/draft'
import { signInWith } from '@/test-access'
import { sampleLeg, yuan } from '@/test-samples'
import BookingForm from './BookingForm.vue'

const classes = [{ class: 'second', name: '二等座', name_en: 'Second class', available: 9, price: yuan(553) }]
const journey = { legs: [sampleLeg()], classes, duration_minutes: 325, fares_assumed: false, formation_assumed: false }

// Submits a return trip that the server refuses, and returns what then has the focus.
async function focusAfter(code: string, field: string): Promise<Element> {
  vi.spyOn(eventStream, 'followEvents').mockResolvedValue()
  sessionStorage.clear()
  await signInWith()
  const refusal = new ApiError({ code, field, status: 409, text: { zh: '原因', en: 'The reason' } })
  for (const call of ['quoteOrder', 'createOrder'] as const) vi.spyOn(api, call).mockRejectedValue(refusal)
  const draft = useDraftStore()
  draft.choose(journey, ['second'])
  draft.chooseInbound(journey, ['second'])
  draft.setParty({ kinds: ['adult', lapInfant] })
  draft.passengers = draft.passengers.map((who, n) => ({ ...who, name: 'Li', document_type: 'passport', document_number: `E123456${n}` }))
  const form = mount(BookingForm, { attachTo: document.body, global: { stubs: { RouterLink: RouterLinkStub, TermsSection: true, LegalLinks: true } } })
  await form.get('form').trigger('submit')
  await flushPromises()
  expect(form.text().match(/The reason/g)).toHaveLength(1)
  return document.activeElement!
}

it.each([
  ['journey_conflict', 'passengers[0].document_number', 'Passenger 1', 'ID number'],
  ['age_does_not_fit', 'passengers[1].on_lap', 'Passenger 2', 'Passenger type'],
])('shows %s at the field %s', async (code, field, passenger, label) => {
  const focused = await focusAfter(code, field)
  expect(focused.closest('[role=group]')?.textContent).toContain(passenger)
  expect(focused.parentElement?.textContent).toMatch(new RegExp(`^${label}.*The reason`))
})

it.each([
  ['connection_broken', 'legs[0]', 'Outward'],
  ['return_before_outward', 'legs[1].departure_id', 'Return'],
])('shows %s at the train %s', async (code, field, direction) => {
  const focused = await focusAfter(code, field)
  expect(focused.textContent).toContain('Choose another train')
  expect(focused.closest('section')?.querySelector('h2')?.textContent).toContain(direction)
})
