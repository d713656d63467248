import { amountText, parseAmount } from '@/console/ui/amountText'
import { ledgerAmount } from '../../shared/ledgerMoney'

// The API's form of an amount as people type it; undefined if it is none, or has more decimals.
export function typedAmount(typed: string, decimals = 4): string | undefined {
  const amount = parseAmount(typed, decimals)
  return amount === undefined ? undefined : amountText(amount, decimals)
}

export const signedAmount = (amount: string | number): string => `${Number(amount) > 0 ? '+' : ''}${ledgerAmount(amount)}`
