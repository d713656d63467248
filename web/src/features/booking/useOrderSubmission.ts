import { onScopeDispose, readonly, ref, shallowRef, type Ref } from 'vue'
import { newKey } from '@/api/key'
import { asProblem, type Problem } from '@/api/problem'
import type { Order } from '@/api/types'
import { useDraftStore } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { forgetPendingOrder, readPendingOrder, storePendingOrder, type OrderRequest, type PendingOrder } from './pendingOrder'

export interface OrderSubmission {
  send: (request: OrderRequest) => Promise<void>
  retry: () => Promise<void>
  // From sending until a refusal, or until the page is left.
  active: Readonly<Ref<boolean>>
  // The order may or may not exist. Nothing else can be sent until the server says which.
  unconfirmed: Readonly<Ref<boolean>>
  problem: Ref<Problem | undefined>
  // The request that was under way when the page was reloaded.
  resumed: OrderRequest | undefined
}

const retryDelayMs = 2000
const retriesMax = 150

// Sends an order at most once, through lost responses, server restarts and reloads.
export function useOrderSubmission(onPlaced: (order: Order) => void): OrderSubmission {
  const draft = useDraftStore()
  const orders = useOrderStore()
  const session = useSessionStore()
  const scope = (): string =>
    JSON.stringify([session.username, draft.chosenJourneys.map(({ journey, classes }) => [journey.legs.map((leg) => [leg.departure_id, leg.from.code, leg.to.code]), classes])])

  let pending: PendingOrder | undefined = readPendingOrder(scope())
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
    inFlight = true
    try {
      const order = await ('order' in request ? orders.create(request.order, key) : orders.join(request.waitlist, key))
      // A passenger who has left the page finds the order on coming back.
      if (disposed) return
      pending = undefined
      forgetPendingOrder()
      onPlaced(order)
    } catch (error) {
      failed(asProblem(error))
    } finally {
      inFlight = false
    }
  }

  function failed(reason: Problem): void {
    problem.value = reason
    unconfirmed.value = reason.status < 400 || reason.status >= 500 || (unconfirmed.value && reason.status === 429)
    active.value = unconfirmed.value
    if (unconfirmed.value) {
      if (!disposed && ++retries <= retriesMax) timer = setTimeout(attempt, retryDelayMs)
      return
    }
    forgetPendingOrder()
    // These two are answered before the key is looked at, so they say nothing about an earlier attempt.
    if (reason.status !== 401 && reason.status !== 429) pending = undefined
  }

  async function send(request: OrderRequest): Promise<void> {
    if (active.value) return
    const isRepeat = JSON.stringify(pending?.request) === JSON.stringify(request)
    pending = { request, key: pending && isRepeat ? pending.key : newKey(), scope: scope(), sentAt: Date.now() }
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

  return { send, retry: attempt, active: readonly(active), unconfirmed: readonly(unconfirmed), problem, resumed }
}
