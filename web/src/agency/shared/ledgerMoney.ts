import { reactive } from 'vue'
import { get } from '@/api/client'
import { ApiError } from '@/api/problem'
import { i18n, locale } from '@/i18n'

// The currency of all agency money, which may differ from the shop's. Its code is empty until it is loaded.
export const ledger = reactive({ currency: '', exponent: 2 })

export async function loadLedgerCurrency(): Promise<void> {
  try {
    Object.assign(ledger, await get('/agency/currency'))
  } catch (error) {
    // During an upgrade, a node of the previous release has no such route, and only CNY.
    if (error instanceof ApiError && error.problem.code === 'not_found') ledger.currency = 'CNY'
    else console.error(error)
  }
}

// A decimal amount of agency money, which has up to four places in every currency.
export function ledgerAmount(amount: string | number): string {
  const symbol = ledger.currency ? ({ style: 'currency', currency: ledger.currency, currencyDisplay: 'narrowSymbol' } as const) : {}
  return Number(amount).toLocaleString(locale.value === 'zh' ? 'zh-CN' : 'en-GB', { ...symbol, minimumFractionDigits: ledger.exponent, maximumFractionDigits: 4 })
}

// The parameter of messages that name the currency, such as "Amount ({currency})".
export const inLedgerCurrency = (): { currency: string } => ({ currency: ledger.currency === 'CNY' ? i18n.global.t('a.ui.yuan') : ledger.currency })
