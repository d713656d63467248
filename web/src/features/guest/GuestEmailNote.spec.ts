import { mount } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { sampleBooking } from '@/test-samples'
import GuestEmailNote from './GuestEmailNote.vue'

setActivePinia(createPinia())
const stored = ref('wei@example.org')
vi.mock('./guestStore', () => ({ useGuestStore: () => ({ emailOf: () => stored.value, setEmail: (_: string, address: string) => (stored.value = address) }) }))

it('names the address of a paid booking without saying that an email is on its way', () => {
  expect(mount(GuestEmailNote, { props: { booking: sampleBooking() } }).text()).toContain('Emails about this booking go to wei@example.org.')
})

it('follows a correction by staff', () => {
  expect(mount(GuestEmailNote, { props: { booking: sampleBooking({ guest_email: 'wen@example.org' }) } }).text()).toContain('go to wen@example.org.')
})
