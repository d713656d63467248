import { get, post, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import { download } from '../../ui/download'
import { fileLanguage, type StatementSource } from '../resellers/api'

export type BillingAccount = Schemas['BillingAccount']
export type BillingPayment = Schemas['BillingAccountDetails']['payments'][number]
export type ChargeableAccount = Schemas['ChargeableAccounts']['accounts'][number]
export type MonthlyInvoice = Schemas['MonthlyInvoice']

export const accountPath = (number: string): string => `/billing-accounts/${number}`

export const billingApi = {
  list: async (signal: AbortSignal) => (await get('/admin/billing-accounts', { signal })).accounts,
  details: (number: string, signal: AbortSignal) => get('/admin/billing-accounts/{number}', { path: { number }, signal }),
  create: (body: Schemas['BillingTerms'], key: string) => post('/admin/billing-accounts', { body, key }),
  update: (number: string, body: Schemas['BillingTerms']) => put('/admin/billing-accounts/{number}', { path: { number }, body }),
  recordPayment: (number: string, body: Schemas['NewBillingPayment'], key: string) => post('/admin/billing-accounts/{number}/payments', { path: { number }, body, key }),
  reversePayment: (number: string, payment: string) => post('/admin/billing-accounts/{number}/payments/{payment}/reversal', { path: { number, payment }, body: {} }),
  issue: async (account?: string) => (await post('/admin/billing-invoices', { body: { account } })).invoices,
  saveInvoice: (number: string, format: 'pdf' | 'xml') => download('/admin/billing-invoices/{number}', `${number}.${format}`, { path: { number }, query: { format } }),
  chargeable: async (signal: AbortSignal) => (await get('/admin/counter/billing-accounts', { signal })).accounts,
  // An order is paid once, so this key survives any reload.
  charge: (id: string, account: string) => post('/admin/counter/orders/{id}/charge', { path: { id }, body: { account }, key: `charge-${id}-${account}` }),
}

export const billingStatement = (number: string): StatementSource => ({
  load: (month, signal) => get('/admin/billing-accounts/{number}/statement', { path: { number }, query: { month }, signal }),
  save: (month, format) =>
    download('/admin/billing-accounts/{number}/statement', `statement-${number}-${month}.${format}`, { path: { number }, query: { month, format, lang: fileLanguage() } }),
})
