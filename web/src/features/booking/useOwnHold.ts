import { computed, shallowRef, type ComputedRef, type Ref } from 'vue'
import { api } from '@/api/endpoints'
import { ApiError, type Problem } from '@/api/problem'
import type { Order } from '@/api/types'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { guestApi } from '@/features/guest/guestApi'
import { useGuestStore } from '@/features/guest/guestStore'
import { useDraftStore } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { causesRefusal, isLastCancellation, isUnpaid } from './ownHold'
import type { BookingLeg } from './useBookingLegs'

// An unpaid order of the buyer that prevents the new one.
export interface HoldConflict {
  order: Order
  canReplace: boolean
}

type OrderedLeg = BookingLeg & { product?: string }

interface OwnHold {
  // The order last placed in this tab, while it is unpaid.
  hold: ComputedRef<Order | undefined>
  conflict: Ref<HoldConflict | undefined>
  refresh: () => Promise<Order | undefined>
  findConflict: (refusal: Problem, legs: readonly OrderedLeg[]) => Promise<void>
  cancel: (order: Order) => Promise<void>
}

// The buyer's unpaid orders, as the booking form meets them.
export function useOwnHold(): OwnHold {
  const draft = useDraftStore()
  const orders = useOrderStore()
  const session = useSessionStore()
  const guest = useGuestStore()
  const store = useSettingsStore()
  const conflict = shallowRef<HoldConflict>()

  const lastPlaced = (): Order | undefined => draft.placed && orders.byId.get(draft.placed.orderId)
  const hold = computed(() => [lastPlaced()].find((order) => order && isUnpaid(order)))

  // An order that cannot be read is not resumed. If it is still in the way, the new order is refused.
  async function refresh(): Promise<Order | undefined> {
    const id = draft.placed?.orderId
    return id && (session.signedIn || guest.canOpen(id)) ? orders.load(id).catch(() => undefined) : undefined
  }

  async function recentOrders(): Promise<Order[]> {
    if (session.signedIn) return api.recentOrders()
    return guest.checkout ? (await guestApi.orders(guest.checkout.token)).orders : []
  }

  async function findConflict(refusal: Problem, legs: readonly OrderedLeg[]): Promise<void> {
    // Orders from other tabs and devices are looked for only when the server says that there is one.
    const own = hold.value && causesRefusal(hold.value, refusal, legs) ? hold.value : undefined
    if (!own && refusal.code !== 'unpaid_order_exists') return
    const recent = await recentOrders()
    const order = own ?? recent.find(isUnpaid)
    conflict.value = order && { order, canReplace: !store.settings || !isLastCancellation(order, recent, store.settings) }
  }

  const cancelKey = useIdempotencyKey()

  async function cancel({ order_id }: Order): Promise<void> {
    try {
      await orders.cancel(order_id, cancelKey.keyFor(order_id))
    } catch (error) {
      if (!(error instanceof ApiError) || error.problem.code !== 'hold_expired') throw error
    }
  }

  void refresh()
  return { hold, conflict, refresh, findConflict, cancel }
}
