// A passenger of the sale form, with the extras and the pass that the clerk has entered.
import type { ExtraOffer, NewPassenger, Order, Schemas } from '@/api/types'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { extrasBody, isSelectable, type ExtraCounts } from '@/features/product/extraChoice'
import { isForType } from '@/features/product/productStore'
import { counterApi } from './api'

export interface SalePassenger {
  person: NewPassenger
  extras: ExtraCounts
  // The pass's reference or barcode, and what the last search for one has found.
  passText: string
  search?: { text: string; pass?: Order }
  showsOptions: boolean
}

export function salePassenger({ extras = [], pass_id = '', ...person }: Partial<Schemas['NewPassenger']> = {}): SalePassenger {
  return {
    person: { name: '', document_type: defaultDocument(), document_number: '', type: 'adult', ...person },
    extras: Object.fromEntries(extras.map(({ code, quantity = 1 }) => [code, quantity])),
    passText: pass_id,
    showsOptions: extras.length > 0 || pass_id !== '',
  }
}

export const isSearched = ({ passText, search }: SalePassenger): boolean => search?.text === passText.trim()
export const passOf = (who: SalePassenger): Order | undefined => (isSearched(who) ? who.search?.pass : undefined)
export const lacksPass = (who: SalePassenger): boolean => who.passText.trim() !== '' && !passOf(who)

export async function findPass(who: SalePassenger): Promise<void> {
  if (!lacksPass(who)) return
  const text = who.passText.trim()
  const passes = (await counterApi.search(text)).orders.filter(({ card, status }) => card?.kind === 'pass' && status === 'TICKETED')
  who.search = { text, pass: passes.length === 1 ? passes[0] : undefined }
}

// Extras that were chosen for another train or passenger type are no longer shown, so they are not sold.
export function passengerOfSale(who: SalePassenger, offers: readonly ExtraOffer[]): NewPassenger {
  const extras = extrasBody(who.extras).filter(({ code }) => offers.some((offer) => offer.code === code && isSelectable(offer) && isForType(offer, who.person.type)))
  const pass = passOf(who)
  return { ...who.person, ...(extras.length > 0 && { extras }), ...(pass && { pass_id: pass.order_id }) }
}
