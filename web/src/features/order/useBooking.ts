import { computed, type ComputedRef } from 'vue'
import type { Booking } from '@/api/types'
import { useGuestStore } from '@/features/guest/guestStore'
import { accountTrips, saveGuestBooking } from '@/features/offline/offlineSync'
import { readSavedTrips } from '@/features/offline/savedTrips'
import { useLiveLoad } from '@/features/trip/useLiveLoad'
import { useOrderStore } from '@/stores/orders'

type LiveBooking = ReturnType<typeof useLiveLoad> & { booking: ComputedRef<Booking | undefined>; isGuest: ComputedRef<boolean> }

// The booking of an order as it is now, or as it was saved if the server cannot be reached.
export function useBooking(orderId: string): LiveBooking {
  const orders = useOrderStore()
  const guest = useGuestStore()
  const isGuest = computed(() => guest.canOpen(orderId))

  async function load(): Promise<void> {
    const booking = await orders.loadBooking(orderId)
    if (isGuest.value) void saveGuestBooking(booking, guest.canOpen)
  }

  async function restore(): Promise<string | undefined> {
    const saved = await (isGuest.value ? readSavedTrips('guest') : accountTrips())
    const trip = saved?.trips.find(({ booking }) => booking.orders.some(({ order_id }) => order_id === orderId))
    if (trip) orders.restore(trip.booking)
    return trip?.savedAt
  }

  return { ...useLiveLoad({ load, restore, isGuest: () => isGuest.value }), booking: computed(() => orders.bookingOf(orderId)), isGuest }
}
