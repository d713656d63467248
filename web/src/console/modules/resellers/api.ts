import { get, post, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import { locale } from '@/i18n'
import { download } from '../../ui/download'

export type Reseller = Schemas['Reseller']
export type FileFormat = 'csv' | 'xlsx' | 'pdf'

export const percentText = (rate: number): string => `${rate / 100}%`

export const resellerApi = {
  list: async (signal: AbortSignal) => (await get('/admin/resellers', { signal })).resellers,
  save: (name: string, body: Schemas['ResellerTerms'], isNew: boolean) => put('/admin/resellers/{name}', { path: { name }, isNew, body }),
  recordPayment: (name: string, amount: string, remark: string, key: string) =>
    post('/admin/agency/members/{name}/funds', { path: { name }, body: { kind: 'recharge', amount, remark }, key }),
  own: (signal: AbortSignal) => get('/admin/counter/account', { signal }),
  sales: (cursor: string, signal: AbortSignal) => get('/admin/counter/account/sales', { query: { cursor }, signal }),
}

export const fileLanguage = (): 'zh' | 'en' => (locale.value === 'zh' ? 'zh' : 'en')

export interface StatementSource {
  load: (month: string, signal: AbortSignal) => Promise<Schemas['AccountStatement']>
  save: (month: string, format: FileFormat) => Promise<void>
}

export const ownStatement: StatementSource = {
  load: (month, signal) => get('/admin/counter/account/statement', { query: { month }, signal }),
  save: (month, format) => download('/admin/counter/account/statement', `statement-${month}.${format}`, { query: { month, format, lang: fileLanguage() } }),
}

export const resellerStatement = (name: string): StatementSource => ({
  load: (month, signal) => get('/admin/resellers/{name}/statement', { path: { name }, query: { month }, signal }),
  save: (month, format) => download('/admin/resellers/{name}/statement', `statement-${name}-${month}.${format}`, { path: { name }, query: { month, format, lang: fileLanguage() } }),
})
