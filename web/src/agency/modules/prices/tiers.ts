import { parseAmount } from '@/console/ui/amountText'
import { typedAmount } from '../billing/amounts'
import type { PriceRule } from './api'

export interface TypedTier {
  after: string
  fee: string
}

// The API's tiers from the base fee and the further ones as typed. Undefined unless all are numbers and the counts rise.
export function tiersFrom(fee: string, further: TypedTier[]): PriceRule['tiers'] | undefined {
  const tiers: PriceRule['tiers'] = []
  for (const typed of [{ after: '0', fee }, ...further]) {
    const [from, amount] = [parseAmount(typed.after, 0), typedAmount(typed.fee)]
    if (from === undefined || amount === undefined || from <= (tiers.at(-1)?.from ?? -1)) return undefined
    tiers.push({ from, fee: amount })
  }
  return tiers
}
