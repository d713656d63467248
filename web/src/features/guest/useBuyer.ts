import { computed, type ComputedRef } from 'vue'
import { serverNow } from '@/api/clock'
import { ApiError } from '@/api/problem'
import { language } from '@/i18n'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { guestApi } from './guestApi'
import { useGuestStore } from './guestStore'
import { contactError, contactOf, contactRefusal } from './useContactField'

type Readiness = 'ready' | 'sign-in' | 'invalid'

interface Buyer {
  isGuest: ComputedRef<boolean>
  // Whether an order that this browser can open is the present buyer's.
  owns: (orderId: string) => boolean
  checkEmail: () => void
  canQuote: ComputedRef<boolean>
  // Makes sure that an order can be sent: somebody is signed in, or there is a guest for the typed address.
  prepare: (needs?: { needsAccount: boolean }) => Promise<Readiness>
}

// An order and its retries must all be sent under one guest.
const orderingMarginMs = 3_600_000

// Leaving the email field and submitting the form can both ask for a guest. They must get the same one.
let queue: Promise<unknown> = Promise.resolve()

// Who places the order on the booking page: the signed-in user or a guest.
export function useBuyer(): Buyer {
  const session = useSessionStore()
  const settings = useSettingsStore()
  const guest = useGuestStore()
  const isGuest = computed(() => !session.signedIn && settings.settings?.guest_checkout === true)
  const isTyped = (email: string | undefined): boolean => email?.toLowerCase() === guest.email.trim().toLowerCase()
  const hasCheckout = (): boolean =>
    guest.checkout !== undefined && isTyped(guest.checkout.email) && Date.parse(guest.checkout.orderingEndsAt) - orderingMarginMs > serverNow()

  const owns = (orderId: string): boolean => (session.signedIn ? !guest.canOpen(orderId) : isTyped(guest.emailOf(orderId)))
  const checkEmail = (): void => void (guest.emailError = contactError(guest.email))

  async function begin(): Promise<Readiness> {
    checkEmail()
    if (guest.emailError) return 'invalid'
    if (hasCheckout()) return 'ready'
    const email = guest.email.trim()
    try {
      const { token, expires_at, ordering_ends_at } = await guestApi.begin({ ...contactOf(email), language: language.value })
      guest.setCheckout({ email, token, expiresAt: expires_at, orderingEndsAt: ordering_ends_at })
      return 'ready'
    } catch (error) {
      if (!(error instanceof ApiError)) throw error
      if (error.problem.code === 'guest_checkout_off') {
        await settings.load()
        return 'sign-in'
      }
      guest.emailError = contactRefusal(error.problem)
      if (!guest.emailError) throw error
      return 'invalid'
    }
  }

  async function prepare({ needsAccount } = { needsAccount: false }): Promise<Readiness> {
    if (session.signedIn) return 'ready'
    if (needsAccount || !isGuest.value) return 'sign-in'
    return (queue = queue.then(begin, begin))
  }

  return { isGuest, owns, checkEmail, canQuote: computed(() => session.signedIn || (isGuest.value && hasCheckout())), prepare }
}
