import { reactive } from 'vue'
import { defineStore } from 'pinia'
import { api } from '@/api/endpoints'
import type { NewChange, NewOrder, NewWaiting, Order, PaymentMethod } from '@/api/types'

// One reactive order per id, wherever it is shown. The response of every action replaces it.
export const useOrderStore = defineStore('orders', () => {
  const byId = reactive(new Map<string, Order>())
  // Counts completed actions, so that a read that one of them overtook cannot undo it.
  let actions = 0
  const lastActionOn = new Map<string, number>()

  // Lists and the responses of actions do not say which tickets were used at a gate.
  function put(order: Order): Order {
    const used = new Set(byId.get(order.order_id)?.tickets.flatMap(({ ticket_id, checked_in }) => (checked_in ? ticket_id : [])))
    const tickets = order.tickets.map((ticket) => (used.has(ticket.ticket_id) ? { ...ticket, checked_in: true as const } : ticket))
    const merged = { ...order, tickets }
    byId.set(order.order_id, merged)
    return merged
  }

  async function act(response: Promise<Order>): Promise<Order> {
    const order = await response
    lastActionOn.set(order.order_id, ++actions)
    return put(order)
  }

  // Call it before a read. The function it returns stores an order of the response.
  function beginRead(): (order: Order) => Order {
    const begunAfter = actions
    return (order) => ((lastActionOn.get(order.order_id) ?? 0) > begunAfter && byId.get(order.order_id)) || put(order)
  }

  return {
    byId,
    beginRead,
    clear: (): void => byId.clear(),
    load: (id: string): Promise<Order> => api.order(id).then(beginRead()),
    create: (order: NewOrder, key: string): Promise<Order> => act(api.createOrder(order, key)),
    join: (waiting: NewWaiting, key: string): Promise<Order> => act(api.joinWaitlist(waiting, key)),
    pay: (id: string, key: string, method?: PaymentMethod): Promise<Order> => act(api.pay(id, key, method)),
    cancel: (id: string, key: string): Promise<Order> => act(api.cancel(id, key)),
    refund: (id: string, tickets: string[], quote: string, key: string): Promise<Order> => act(api.refund(id, tickets, quote, key)),
    change: (id: string, change: NewChange, quote: string, key: string): Promise<Order> => act(api.change(id, change, quote, key)),
  }
})
