import { watch } from 'vue'
import { get } from '@/api/client'
import type { Query } from '@/api/contract'
import type { StationRef, Ticket, TicketTerms } from '@/api/types'
import { useLoad } from '@/composables/useLoad'

export interface TermsLeg {
  departure_id: string
  service: string
  from: StationRef
  to: StationRef
  // Exact ticket prices in minor units. Without them the fees are shown as percentages.
  prices?: number[]
  soldAt?: string
  // The code of the fare or the pass.
  product?: string
}

export const productOf = (ticket: Ticket | undefined): string | undefined => (ticket?.product ?? ticket?.pass)?.code

export function useTicketTerms(leg: () => TermsLeg): ReturnType<typeof useLoad<TicketTerms>> {
  const query = (): Query<'/departures/{id}/terms'> => {
    const { from, to, prices, soldAt, product } = leg()
    return { from: from.code, to: to.code, prices: prices?.join(), sold_at: soldAt, ...(product && { product }) }
  }
  const terms = useLoad((signal) => get('/departures/{id}/terms', { path: { id: leg().departure_id }, query: query(), signal }))
  watch(() => leg().departure_id + JSON.stringify(query()), terms.load, { immediate: true })
  return terms
}
