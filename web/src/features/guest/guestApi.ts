import { post, put } from '@/api/client'
import type { Schemas } from '@/api/types'

export const guestApi = {
  begin: (guest: Schemas['NewGuest']) => post('/guest-sessions', { body: guest, anonymous: true }),
  orders: (token: string) => post('/guest-orders', { body: { token }, anonymous: true }),
  correctAddress: (body: Schemas['GuestEmail']) => put('/guest-email', { body }),
  openByPhone: (body: Schemas['GuestPhoneProof']) => post('/guest-phone-links', { body, anonymous: true }),
  resendLink: (lost: Schemas['LostGuestLink']) => post('/guest-links', { body: lost, anonymous: true }),
}
