import { computed, shallowRef, watch } from 'vue'
import { until } from '@vueuse/core'
import type { Quote } from '@/api/types'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import { counterApi, type CounterResult } from './api'
import { amountsText } from './tenders'
import { useDurableRequest } from './useDurableRequest'
import { useOwnShift } from './useOwnShift'

interface AfterSale<Body> {
  bookingId: string
  // Of the stored request.
  name: string
  // What is chosen; undefined while that is incomplete.
  body: () => Body | undefined
  quote: (body: Body, signal: AbortSignal) => Promise<Quote>
  send: (body: Body, key: string, payOut: boolean) => Promise<CounterResult>
}

// A refund or change: quoted whenever the choice changes, and carried out at the quoted cost. Money is paid
// out only within a shift or by a reseller; else it stays due. A payout includes what was `alreadyDue`.
export function useAfterSale<Body extends object>(steps: AfterSale<Body>) {
  const shift = useOwnShift()
  const request = useDurableRequest(steps.name, ({ body, payOut }: { body: Body; payOut: boolean }, key) => steps.send(body, key, payOut))
  const access = useAccessStore()
  const cash = useResource(async (signal) => (access.may('getOrderCash') ? counterApi.cash(steps.bookingId, signal) : undefined))
  const alreadyDue = computed(() => cash.data && amountsText(cash.data.due, cash.data.tenders_due))
  const choice = computed(() => JSON.stringify(steps.body()))
  const quoted = useResource(
    async (signal) => {
      const [of, body] = [choice.value, steps.body()]
      return { of, quote: body && (await steps.quote(body, signal)) }
    },
    { watch: choice },
  )
  const quote = computed(() => (!quoted.problem && quoted.data?.of === choice.value ? quoted.data?.quote : undefined))
  watch(request.problem, (problem) => void (problem?.code.startsWith('quote_') && quoted.reload()))

  const confirmed = shallowRef<Quote>()

  async function confirm() {
    if (request.isUncertain.value) return request.retry()
    const [body, shown] = [steps.body(), quote.value]
    if (!body || !shown) return
    confirmed.value = shown
    await until(() => shift.pending).toBe(false)
    await request.send({ body: { ...body, quote: shown.quote }, payOut: access.isReseller || Boolean(shift.data && !shift.data.automatic) })
  }

  return { ...request, confirm, confirmed, quote, quoted, shift, alreadyDue }
}
