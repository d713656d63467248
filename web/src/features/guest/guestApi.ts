import { post } from '@/api/client'
import type { Schemas } from '@/api/types'

export const guestApi = {
  begin: (guest: Schemas['NewGuest']) => post('/guest-sessions', { body: guest, anonymous: true }),
  orders: (token: string) => post('/guest-orders', { body: { token }, anonymous: true }),
  resendLink: (lost: Schemas['LostGuestLink']) => post('/guest-links', { body: lost, anonymous: true }),
}
