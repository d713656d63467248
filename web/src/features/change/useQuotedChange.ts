import { computed, watch, type ComputedRef, type Ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Problem } from '@/api/problem'
import type { BookingChange, Order, Quote } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { useOrderActions } from '@/features/order/useOrderActions'

interface QuotedChange {
  quote: Ref<Quote | undefined>
  noQuote: Ref<Problem | undefined>
  quoting: Ref<boolean>
  pending: Ref<boolean>
  // Of the quote or of the change.
  problem: ComputedRef<Problem | undefined>
  // Set where the quote failed for a passing reason.
  retry: ComputedRef<(() => void) | undefined>
  confirm: () => Promise<Order | undefined>
}

// A change of a booking that is quoted whenever `request` changes, and made at that quote.
export function useQuotedChange(bookingId: string, request: () => BookingChange | undefined): QuotedChange {
  const { data: quote, problem: noQuote, pending: quoting, load } = useLoad(async () => {
    const body = request()
    return body && api.changeQuote(bookingId, body)
  })
  const { change } = useOrderActions(() => bookingId)

  function quoteAgain(): void {
    change.problem.value = undefined
    void load()
  }

  async function confirm(): Promise<Order | undefined> {
    const body = request()
    const done = body && quote.value && (await change.run(body, quote.value.quote))
    if (change.problem.value?.code.startsWith('quote_')) void load()
    return done
  }

  watch(() => JSON.stringify(request()), quoteAgain, { immediate: true })

  return {
    quote, noQuote, quoting, confirm,
    pending: change.pending,
    problem: computed(() => noQuote.value ?? change.problem.value),
    retry: computed(() => (noQuote.value && (!noQuote.value.status || noQuote.value.status >= 429) ? quoteAgain : undefined)),
  }
}
