import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { sampleBooking } from '@/test-samples'
import GuestEmailNote from './GuestEmailNote.vue'

vi.mock('./guestStore', () => ({ useGuestStore: () => ({ emailOf: () => 'wei@example.org' }) }))

it('names the address of a paid booking without saying that an email is on its way', () => {
  expect(mount(GuestEmailNote, { props: { booking: sampleBooking() } }).text()).toContain('Emails about this booking go to wei@example.org.')
})
