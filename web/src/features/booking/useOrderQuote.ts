import { computed, onScopeDispose, ref, watch, type ComputedRef, type Ref } from 'vue'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import type { NewOrder, OrderQuote } from '@/api/types'
import { useLoad } from '@/composables/useLoad'

export interface OrderPricing {
  quote: ComputedRef<OrderQuote | undefined>
  // The error code with which the server refused `promoCode`.
  promoProblem: Ref<string | undefined>
  priced: (order: NewOrder) => NewOrder
  refresh: () => Promise<void>
}

const debounceMs = 400

// The exact price of the order on the page, requested shortly after each edit. There is no quote until the
// response for the current order has arrived. Refusals other than a promo code's are left to the order itself.
export function useOrderQuote(order: () => NewOrder | undefined, promoCode: Ref<string>, paused: () => boolean): OrderPricing {
  const promoProblem = ref<string>()
  const withPromo = (body: NewOrder): NewOrder => (promoCode.value && !promoProblem.value ? { ...body, promo_code: promoCode.value } : body)
  const current = computed(() => {
    const body = order()
    return body && withPromo(body)
  })
  const fingerprint = computed(() => JSON.stringify(current.value))

  let timer: ReturnType<typeof setTimeout> | undefined
  const { data, load: refresh } = useLoad(async (signal) => {
    clearTimeout(timer)
    const requested = fingerprint.value
    if (!current.value) return undefined
    try {
      return { requested, quote: await api.quoteOrder(current.value, signal) }
    } catch (error) {
      if (error instanceof ApiError && error.problem.field === 'promo_code' && requested === fingerprint.value) promoProblem.value = error.problem.code
      return undefined
    }
  })
  const quote = computed(() => (data.value?.requested === fingerprint.value ? data.value?.quote : undefined))

  // A code that did not apply to one class or party may apply to the next.
  watch([promoCode, () => JSON.stringify(order())], () => (promoProblem.value = undefined), { flush: 'sync' })
  watch(
    [fingerprint, paused],
    () => {
      clearTimeout(timer)
      if (!paused()) timer = setTimeout(() => void refresh(), debounceMs)
    },
    { immediate: true },
  )
  onScopeDispose(() => clearTimeout(timer))

  return { quote, promoProblem, refresh, priced: (body) => ({ ...withPromo(body), quote: quote.value?.quote }) }
}
