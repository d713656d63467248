import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Ticket } from '@/api/types'
import TicketCard from '@/features/ticket/TicketCard.vue'
import TripCard from '@/features/trip/TripCard.vue'
import { beforeSampleTrip, sampleBooking, sampleOrder, sampleTicket, yuan } from '@/test-samples'
import BookingHeader from './BookingHeader.vue'
import OrderPayment from './OrderPayment.vue'

beforeEach(() => {
  vi.setSystemTime(beforeSampleTrip)
  setActivePinia(createPinia())
})

function textsOfHeldRide(price: number): string[] {
  const ticket = sampleTicket(1, { status: 'RESERVED', price: yuan(price), pass: { pass_id: 'p1', name: '月票', name_en: 'Monthly' } as Ticket['pass'] })
  const order = sampleOrder({ status: 'RESERVED', total: yuan(price), due: yuan(price), hold_expires_at: '2026-12-17T18:10:00+08:00', tickets: [ticket] })
  const booking = sampleBooking({ orders: [order] }, [ticket])
  const global = { stubs: { RouterLink: { template: '<a><slot /></a>' } } }
  return [
    mount(BookingHeader, { props: { booking } }),
    mount(TripCard, { props: { booking, upcoming: true }, global }),
    mount(OrderPayment, { props: { order }, global }),
    mount(TicketCard, { props: { ticket }, global }),
  ].map((view) => view.text())
}

it('asks to confirm a held ride on a pass, and not to pay for it', () => {
  for (const text of textsOfHeldRide(0)) {
    expect(text).toMatch(/confirm/i)
    expect(text).not.toMatch(/pay|unpaid/i)
  }
})

it('asks to pay for a ride on a pass that costs something', () => {
  for (const text of textsOfHeldRide(9)) expect(text).toMatch(/pay|unpaid/i)
})
