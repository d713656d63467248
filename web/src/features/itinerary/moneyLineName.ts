import type { Money } from '@/api/types'
import { productText as pt } from '@/features/product/productText'
import { i18n } from '@/i18n'

// A negative fee gives back a discount that an earlier fee had withheld.
export const moneyLineName = ({ what, total }: { what: string; total: Money }): string =>
  what === 'fee' && total.amount < 0 ? pt('discountReturned') : i18n.global.t(`statement.what.${what}`)
