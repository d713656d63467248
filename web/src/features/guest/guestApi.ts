import { postAnonymously } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']

export const guestApi = {
  begin: (guest: Schemas['NewGuest']): Promise<Schemas['GuestSession']> => postAnonymously('/guest-sessions', guest),
  orders: (token: string): Promise<Schemas['GuestOrders']> => postAnonymously('/guest-orders', { token }),
  resendLink: (lost: Schemas['LostGuestLink']): Promise<void> => postAnonymously('/guest-links', lost),
}
