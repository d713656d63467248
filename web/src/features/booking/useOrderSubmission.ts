import { onScopeDispose, readonly, ref, shallowRef, type Ref } from 'vue'
import { newKey } from '@/api/key'
import { asProblem, type Problem } from '@/api/problem'
import type { Order } from '@/api/types'
import { useGuestStore } from '@/features/guest/guestStore'
import { useDraftStore } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { isUnpaid } from './ownHold'
import { forgetPendingOrder, readPendingOrder, storePendingOrder, type OrderRequest, type PendingOrder } from './pendingOrder'

export interface OrderSubmission {
  send: (request: OrderRequest) => Promise<void>
  retry: () => Promise<void>
  // From sending until a refusal, or until the page is left.
  active: Readonly<Ref<boolean>>
  // The order may or may not exist. Nothing else can be sent until the server says which.
  unconfirmed: Readonly<Ref<boolean>>
  problem: Ref<Problem | undefined>
}

const retryDelayMs = 2000
const retriesMax = 150
const codesBeforeKey = new Set(['admission_invalid', 'challenge_required'])

const withoutQuote = (request: OrderRequest): string => JSON.stringify('order' in request ? { ...request.order, quote: undefined } : request)

// Sends an order at most once, through lost responses, server restarts and reloads.
export function useOrderSubmission(onPlaced: (order: Order) => void): OrderSubmission {
  const draft = useDraftStore()
  const orders = useOrderStore()
  const session = useSessionStore()
  const guest = useGuestStore()
  const buyer = (): string => (session.signedIn ? `user ${session.username}` : `guest ${guest.checkout?.token}`)
  const trains = (): string =>
    JSON.stringify(draft.chosenJourneys.map(({ journey, classes }) => [journey.legs.map((leg) => [leg.departure_id, leg.from.code, leg.to.code]), classes]))

  let pending: PendingOrder | undefined = readPendingOrder(buyer(), trains())
  const resumed = pending?.request
  const active = ref(pending !== undefined)
  const unconfirmed = ref(pending !== undefined)
  const problem = shallowRef<Problem>()
  let inFlight = false
  let disposed = false
  let retries = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  async function attempt(): Promise<void> {
    if (!pending || inFlight) return
    const { request, key } = pending
    clearTimeout(timer)
    // Another tab has changed who is signed in. Under that account, the key would place a second order.
    if (pending.buyer !== buyer()) return backToForm()
    inFlight = true
    try {
      const order = await ('order' in request ? orders.create(request.order, key) : orders.join(request.waitlist, key))
      const isOld = request === resumed && !(await awaitsPayment(order))
      // A passenger who has left the page finds the order on coming back.
      if (disposed) return
      pending = undefined
      problem.value = undefined
      if (isOld) return backToForm()
      forgetPendingOrder()
      onPlaced(order)
    } catch (error) {
      failed(asProblem(error))
    } finally {
      inFlight = false
    }
  }

  // If not, the passenger has dealt with that order meanwhile and is booking the same train again.
  async function awaitsPayment(order: Order): Promise<boolean> {
    return isUnpaid(await orders.load(order.order_id).catch(() => order))
  }

  function backToForm(): void {
    forgetPendingOrder()
    active.value = unconfirmed.value = false
  }

  // These refusals come before the server looks at the key, so they say nothing about an earlier attempt.
  const isBeforeKey = ({ status, code }: Problem): boolean =>
    status === 401 || status === 429 || codesBeforeKey.has(code) || (code === 'unpaid_order_exists' && !session.signedIn)

  function failed(reason: Problem): void {
    problem.value = reason
    unconfirmed.value = reason.status < 400 || reason.status >= 500 || (unconfirmed.value && reason.status === 429)
    active.value = unconfirmed.value
    if (unconfirmed.value) {
      if (!disposed && ++retries <= retriesMax) timer = setTimeout(attempt, retryDelayMs)
      return
    }
    forgetPendingOrder()
    if (!isBeforeKey(reason)) pending = undefined
  }

  async function send(request: OrderRequest): Promise<void> {
    if (active.value) return
    // A repeat keeps its quote, which is part of what the key stands for.
    const earlier = pending?.buyer === buyer() && withoutQuote(pending.request) === withoutQuote(request) ? pending : undefined
    pending = { request: earlier?.request ?? request, key: earlier?.key ?? newKey(), buyer: buyer(), trains: trains(), sentAt: Date.now() }
    storePendingOrder(pending)
    problem.value = undefined
    active.value = true
    retries = 0
    await attempt()
  }

  onScopeDispose(() => {
    disposed = true
    clearTimeout(timer)
  })
  void attempt()

  return { send, retry: attempt, active: readonly(active), unconfirmed: readonly(unconfirmed), problem }
}
