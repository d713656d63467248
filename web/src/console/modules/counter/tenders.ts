import { computed, shallowRef } from 'vue'
import type { Money, Schemas } from '@/api/types'
import { nameOf } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import { counterApi } from './api'

export type Tender = Schemas['Tender']
export type TenderAmount = Schemas['TenderAmount']

export const cashTender: Tender = { code: 'cash', name: '现金', name_en: 'Cash' }
export const tenderName = (tender: Tender): string => nameOf(tender)

// "¥20 (Cash) + ¥5 (Card)"; empty if there is nothing.
export const amountsText = (cash: Money, others: readonly TenderAmount[]): string =>
  [{ tender: cashTender, amount: cash }, ...others].flatMap(({ tender, amount }) => (amount.amount ? `${money(amount)} (${tenderName(tender)})` : [])).join(' + ')

export type RecordedPayment = TenderAmount & { orderId: string }

// What each order has recorded in each tender, after corrections.
export function recordedPayments(movements: readonly Schemas['CashMovement'][]): RecordedPayment[] {
  const payments: RecordedPayment[] = []
  for (const { kind, order_id: orderId, tender, amount } of movements) {
    if ((kind !== 'payment' && kind !== 'correction') || !orderId || !amount) continue
    const same = payments.find((each) => each.orderId === orderId && each.tender.code === tender.code)
    if (same) same.amount.amount += amount.amount
    else payments.push({ orderId, tender, amount: { ...amount } })
  }
  return payments.filter(({ amount }) => amount.amount > 0)
}

// Shared, so that a form has them before the clerk's next key.
const terms = shallowRef<Schemas['CounterTerms']>()

// The counter's tenders and settings. Each read is audited, so the later steps of a sale take the `cached` ones.
// Without the permission there is only cash.
export function useTenders({ cached = false } = {}) {
  const access = useAccessStore()
  const request = useResource(async (signal) => {
    if (!cached || !terms.value) terms.value = access.may('listTenders') ? await counterApi.terms(signal) : undefined
  })
  // A reseller's account pays the operator, however its customer pays.
  return { tenders: computed(() => (access.isReseller ? undefined : terms.value?.tenders) ?? [cashTender]), terms, request }
}
