import { post, put } from '@/api/client'
import type { Schemas } from '@/api/types'

export const guestApi = {
  begin: (guest: Schemas['NewGuest']) => post('/guest-sessions', { body: guest, anonymous: true }),
  orders: (token: string) => post('/guest-orders', { body: { token }, anonymous: true }),
  correctEmail: (email: string) => put('/guest-email', { body: { email } }),
  resendLink: (lost: Schemas['LostGuestLink']) => post('/guest-links', { body: lost, anonymous: true }),
}
