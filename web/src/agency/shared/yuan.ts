import { locale } from '@/i18n'

// A decimal amount of the task ledger, which is in CNY with four places whatever the operator's currency.
export function yuan(amount: string | number): string {
  const options = { style: 'currency', currency: 'CNY', currencyDisplay: 'narrowSymbol', maximumFractionDigits: 4 } as const
  return Number(amount).toLocaleString(locale.value === 'zh' ? 'zh-CN' : 'en-GB', options)
}
