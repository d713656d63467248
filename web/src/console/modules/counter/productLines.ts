// What was sold, in a line of text.
import type { OrderCard, Ticket } from '@/api/types'
import { ridesText, validityText } from '@/features/card/cardText'
import { groupedExtras } from '@/features/product/extraChoice'
import { countedName, nameOf } from '@/features/product/productText'

export const extrasText = ({ extras }: Pick<Ticket, 'extras'>): string => groupedExtras(extras).map((extra) => countedName(nameOf(extra), extra.count)).join(' · ')

export const cardSummary = (card: OrderCard): string => [nameOf(card), ...(card.holder ? [card.holder.name, ridesText(card), validityText(card)] : [])].join(' · ')
