import { get, post, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import { locale } from '@/i18n'
import { download } from '../../ui/download'

export type Reseller = Schemas['Reseller']
export type FileFormat = 'csv' | 'xlsx' | 'pdf'

export const percentText = (rate: number): string => `${rate / 100}%`

// Without a name, a statement is the user's own.
export const resellerApi = {
  list: async (signal: AbortSignal) => (await get('/admin/resellers', { signal })).resellers,
  save: (name: string, body: Schemas['ResellerTerms']) => put('/admin/resellers/{name}', { path: { name }, body }),
  recordPayment: (name: string, amount: string, remark: string, key: string) =>
    post('/admin/agency/members/{name}/funds', { path: { name }, body: { kind: 'recharge', amount, remark }, key }),
  own: (signal: AbortSignal) => get('/admin/counter/account', { signal }),
  sales: (cursor: string, signal: AbortSignal) => get('/admin/counter/account/sales', { query: { cursor }, signal }),
  statement: (name: string | undefined, month: string, signal: AbortSignal) =>
    name ? get('/admin/resellers/{name}/statement', { path: { name }, query: { month }, signal }) : get('/admin/counter/account/statement', { query: { month }, signal }),
  saveStatement(name: string | undefined, month: string, format: FileFormat) {
    const query = { month, format, lang: locale.value === 'zh' ? ('zh' as const) : ('en' as const) }
    return name
      ? download('/admin/resellers/{name}/statement', `statement-${name}-${month}.${format}`, { path: { name }, query })
      : download('/admin/counter/account/statement', `statement-${month}.${format}`, { query })
  },
}
