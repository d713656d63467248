import type { BookingChange, Order, PaymentMethod, Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useOrderStore } from '@/stores/orders'

// What a buyer may do with an order; each action has a key of its own until it succeeds.
export function useOrderActions(id: () => string) {
  const orders = useOrderStore()

  function keyed<Args extends unknown[]>(action: (key: string, ...args: Args) => Promise<Order>) {
    const key = useIdempotencyKey()
    return useAsyncAction(async (...args: Args) => {
      const done = await action(key.keyFor([id(), ...args]), ...args)
      key.done()
      return done
    })
  }

  return {
    pay: keyed((key, method?: PaymentMethod) => orders.pay(id(), key, method)),
    cancel: keyed((key) => orders.cancel(id(), key)),
    refund: keyed((key, ticketIds: string[], quote: string, asCredit?: true) => orders.refund(id(), ticketIds, quote, key, asCredit)),
    refundCard: keyed((key, refund: Schemas['NewRefund']) => orders.refundCard(id(), refund, key)),
    changeExtras: keyed((key, change: Schemas['ExtrasChange']) => orders.changeExtras(id(), change, key)),
    redeem: keyed((key, code: string) => orders.redeem(id(), code, key)),
    change: keyed((key, change: BookingChange, quote: string) => orders.change(id(), change, quote, key)),
  }
}
