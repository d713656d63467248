import { computed, type ComputedRef } from 'vue'
import type { Order } from '@/api/types'
import { useGuestStore } from '@/features/guest/guestStore'
import { accountTrips, saveGuestOrder } from '@/features/offline/offlineSync'
import { readSavedTrips } from '@/features/offline/savedTrips'
import { useLiveLoad } from '@/features/trip/useLiveLoad'
import { useOrderStore } from '@/stores/orders'

type LiveOrder = ReturnType<typeof useLiveLoad> & { order: ComputedRef<Order | undefined>; isGuest: ComputedRef<boolean> }

// One order as it is now, or as it was saved if the server cannot be reached.
export function useOrder(id: string): LiveOrder {
  const orders = useOrderStore()
  const guest = useGuestStore()
  const isGuest = computed(() => guest.canOpen(id))

  async function load(): Promise<void> {
    const order = await orders.load(id)
    if (isGuest.value) void saveGuestOrder(order, guest.canOpen)
  }

  async function restore(): Promise<string | undefined> {
    const saved = await (isGuest.value ? readSavedTrips('guest') : accountTrips())
    const trip = saved?.trips.find(({ order }) => order.order_id === id)
    if (trip && !orders.byId.has(id)) orders.byId.set(id, trip.order)
    return trip?.savedAt
  }

  return { ...useLiveLoad({ load, restore, isGuest: () => isGuest.value }), order: computed(() => orders.byId.get(id)), isGuest }
}
