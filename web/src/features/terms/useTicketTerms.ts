import { watch } from 'vue'
import { get } from '@/api/client'
import type { Query } from '@/api/contract'
import type { StationRef, Ticket, TicketTerms } from '@/api/types'
import { useLoad } from '@/composables/useLoad'

export interface TermsLeg {
  departure_id: string
  service: string
  title?: string
  from: StationRef
  to: StationRef
  // Exact ticket prices in minor units. Without them the fees are shown as percentages.
  prices?: number[]
  soldAt?: string
  // The code of the fare or the pass.
  product?: string
  productName?: Ticket['product']
}

export const productOf = ({ product, pass }: Pick<Ticket, 'product' | 'pass'>): string | undefined => (product ?? pass)?.code

// A lap infant's free ticket must not bring the terms of a fare that nobody pays.
export const hasTerms = ({ place, price }: Pick<Ticket, 'place' | 'price'>): boolean => place !== 'lap' || price.amount > 0

type TermsTicket = Pick<Ticket, 'product' | 'pass'> & Partial<Pick<Ticket, 'price'>>

// The tickets of one leg, grouped by the fare or pass whose terms they have. `fare` stands in where a ticket names neither.
export function byProduct(tickets: readonly TermsTicket[], fare?: string): Pick<TermsLeg, 'product' | 'productName' | 'prices'>[] {
  const codeOf = (ticket: TermsTicket): string | undefined => productOf(ticket) ?? fare
  return [...new Map(tickets.map((ticket) => [codeOf(ticket), ticket.product ?? ticket.pass]))].map(([product, productName]) => {
    const prices = tickets.flatMap((ticket) => (codeOf(ticket) === product && ticket.price ? ticket.price.amount : []))
    return { product, productName, prices: prices.length ? prices : undefined }
  })
}

export function useTicketTerms(leg: () => TermsLeg): ReturnType<typeof useLoad<TicketTerms>> {
  const query = (): Query<'/departures/{id}/terms'> => {
    const { from, to, prices, soldAt, product } = leg()
    return { from: from.code, to: to.code, prices: prices?.join(), sold_at: soldAt, ...(product && { product }) }
  }
  const terms = useLoad((signal) => get('/departures/{id}/terms', { path: { id: leg().departure_id }, query: query(), signal }))
  watch(() => leg().departure_id + JSON.stringify(query()), terms.load, { immediate: true })
  return terms
}
