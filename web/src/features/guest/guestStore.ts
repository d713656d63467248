import { computed, ref, shallowRef } from 'vue'
import { defineStore } from 'pinia'
import { connectGuest } from '@/api/client'
import { serverNow } from '@/api/clock'
import { useSessionStore } from '@/stores/session'
import { clearTabState, tabRef } from '@/stores/tabState'
import type { ContactError } from './useContactField'

export interface GuestAccess {
  token: string
  expiresAt: string
  // Only with the token of a checkout, which can correct it. It may be a phone number.
  email?: string
}

// The guest under which this browser places orders.
export interface GuestCheckout extends GuestAccess {
  email: string
  orderingEndsAt: string
}

interface Stored {
  checkout?: GuestCheckout
  orders: Record<string, GuestAccess>
}

const storageKey = 'chepiao.guest'
const checkoutPaths = ['/orders', '/order-quotes', '/card-orders']
const isAhead = (time: string): boolean => Date.parse(time) > serverNow()
const orderIn = (path: string): string | undefined => /^\/(?:orders|bookings)\/([^/]+)/.exec(path)?.[1]

// The guest tokens of this browser, by the order that each opens. They are kept apart from the session, so a
// signed-in user can open a guest's link and stay signed in.
export const useGuestStore = defineStore('guest', () => {
  const session = useSessionStore()
  const stored = shallowRef(read())
  const checkout = computed(() => stored.value.checkout)
  const orderIds = computed(() => Object.keys(stored.value.orders))
  const tokens = computed(() => [...new Set(Object.values(stored.value.orders).map(({ token }) => token))])

  // The email field of the booking page.
  const email = tabRef('checkout.email', () => checkout.value?.email ?? '')
  const emailError = ref<ContactError>()

  function write(next: Stored): void {
    stored.value = next
    if (next.checkout || Object.keys(next.orders).length) localStorage.setItem(storageKey, JSON.stringify(next))
    else localStorage.removeItem(storageKey)
  }

  const canOpen = (orderId: string): boolean => Object.hasOwn(stored.value.orders, orderId)
  const tokenOf = (orderId: string | undefined): string | undefined => (orderId ? stored.value.orders[orderId]?.token : undefined)
  const emailOf = (orderId: string): string | undefined => (tokenOf(orderId) === checkout.value?.token ? checkout.value?.email : stored.value.orders[orderId]?.email)
  // For going on in another browser before there is an email.
  const linkTo = (orderId: string): string | undefined => (canOpen(orderId) ? `${location.origin}/booking#token=${tokenOf(orderId)}&order=${orderId}` : undefined)
  const setCheckout = (next: GuestCheckout | undefined): void => write({ ...stored.value, checkout: next })

  // A link does not replace the token of the checkout, which can do more.
  function addOrders(ids: string[], access: GuestAccess): void {
    const { token, expiresAt, email: address } = [access, ...ids.map((id) => stored.value.orders[id])].find((each) => each?.email) ?? access
    write({ ...stored.value, orders: { ...stored.value.orders, ...Object.fromEntries(ids.map((id) => [id, { token, expiresAt, email: address }])) } })
  }

  // What opens one order of a booking opens all, also those that the operator or another device has added.
  function shareAccess(ids: string[]): void {
    const access = ids.map((id) => stored.value.orders[id]).find(Boolean)
    if (access && !ids.every(canOpen)) addOrders(ids, access)
  }

  // The address belongs to the guest, so it changes for all their orders, and for the next.
  function setEmail(orderId: string, address: string): void {
    const access = stored.value.orders[orderId]
    if (!access) return
    addOrders(orderIds.value.filter((id) => tokenOf(id) === access.token), { ...access, email: address })
    if (checkout.value?.token !== access.token) return
    setCheckout({ ...checkout.value, email: address })
    email.value = address
  }

  function removeToken(token: string): void {
    write({ ...stored.value, orders: Object.fromEntries(Object.entries(stored.value.orders).filter(([, each]) => each.token !== token)) })
  }

  function forgetAll(): void {
    write({ orders: {} })
    clearTabState()
  }

  connectGuest({
    tokenFor(method, path) {
      if (method === 'POST' && checkoutPaths.includes(path)) return session.signedIn ? undefined : checkout.value?.token
      // A payment is followed, and an address corrected, on the page of its booking.
      return tokenOf(orderIn(path.startsWith('/payments/') || path === '/guest-email' ? location.pathname : path))
    },
    created(token, orderId) {
      const access = [checkout.value, ...Object.values(stored.value.orders)].find((each) => each?.token === token)
      if (access) addOrders([orderId], access)
    },
    rejected: (token, path) => (checkoutPaths.includes(path) ? setCheckout(undefined) : removeToken(token)),
  })

  addEventListener('storage', (event) => {
    if (event.key === storageKey) stored.value = read()
  })

  return { checkout, orderIds, tokens, email, emailError, canOpen, tokenOf, emailOf, linkTo, setCheckout, addOrders, shareAccess, setEmail, removeToken, forgetAll }
})

function read(): Stored {
  try {
    const { checkout, orders } = JSON.parse(localStorage.getItem(storageKey) ?? '') as Stored
    return {
      checkout: checkout && isAhead(checkout.orderingEndsAt) ? checkout : undefined,
      orders: Object.fromEntries(Object.entries(orders).filter(([, { expiresAt }]) => isAhead(expiresAt))),
    }
  } catch {
    return { orders: {} }
  }
}
