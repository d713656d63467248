import type { Schemas } from '@/api/types'

export type RefundShare = Schemas['RefundShare']

// The tender of a refund that goes to the funds of the agency that paid.
export const agencyFunds = 'agency.funds'
// Likewise, to the billing account that was charged.
export const onAccount = 'billing.account'
export const agencyShare = (shares?: readonly RefundShare[]) => shares?.find(({ tender }) => tender?.code === agencyFunds)

// The key of the text that says where to collect what is due in person.
export function dueTextKey({ reseller, refunded_to: shares = [] }: Schemas['BookingMoney']): string {
  if (!reseller || !agencyShare(shares)) return 'order.counterDue'
  return shares.some(({ tender }) => tender && ![agencyFunds, onAccount].includes(tender.code)) ? 'order.resellerOrCounterDue' : 'order.resellerDue'
}

// Where a part of a refund goes.
export function shareName({ method, tender, voucher, unusable }: RefundShare, t: (key: string, values: Record<string, unknown>) => string): string {
  if (unusable) return t('order.refundTo.unusableVoucher', { start: voucher })
  if (tender?.code === agencyFunds) return t('order.refundTo.agency', {})
  if (tender?.code === onAccount) return t('order.refundTo.account', {})
  if (tender && !['cash', 'card'].includes(tender.code)) return tender.name
  return t(`order.refundTo.${tender?.code ?? (['voucher', 'balance'].includes(method) ? method : 'online')}`, { start: voucher ?? '' })
}
