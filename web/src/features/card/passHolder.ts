import type { NewPassenger, OrderCard } from '@/api/types'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { isHolder } from './passRules'

// The holder as the passenger of an order. The pass masks the document number, so it comes from the account's travellers.
export function passHolder(card: OrderCard, travellers: readonly NonNullable<OrderCard['holder']>[]): NewPassenger | undefined {
  const known = card.holder?.document_number ? travellers.find((each) => isHolder(card, each)) : card.holder
  return known && { name: known.name, document_type: known.document_type ?? defaultDocument(), document_number: known.document_number, type: known.type }
}
