import { get, post } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type FundsRow = Schemas['AgencyFunds']['funds'][number]
export type Entry = Schemas['AgencyEntries']['entries'][number]
export type Day = Schemas['AgencyDays']['days'][number]
export type ListedPrice = Schemas['AgencyListedPrice']
export type TopUp = Schemas['AgencyTopUp']
export type TopUpOptions = Schemas['AgencyTopUps']

// Whose billing a page shows. Staff name a user, or nobody for all of theirs.
export interface Payer {
  isOwn: boolean
  user: string
}

export const rootOf = (payer: Payer) => (payer.isOwn ? '/agency' : '/admin/agency')
export const userQueryOf = (payer: Payer): { user?: string } => (payer.isOwn ? {} : { user: payer.user })

export const listFunds = (payer: Payer, query: Query<'/agency/funds'>, signal?: AbortSignal) =>
  get(`${rootOf(payer)}/funds`, { query: { ...userQueryOf(payer), ...query }, signal })
export const listEntries = (payer: Payer, query: Query<'/agency/entries'>, signal?: AbortSignal) =>
  get(payer.isOwn ? '/agency/entries' : '/admin/agency/members/{name}/entries', { path: { name: payer.user }, query, signal })
export const listDays = (payer: Payer, query: Query<'/agency/days'>, signal?: AbortSignal) =>
  get(payer.isOwn ? '/agency/days' : '/admin/agency/members/{name}/days', { path: { name: payer.user }, query, signal })
export const getPriceList = (payer: Payer, signal?: AbortSignal) =>
  get(payer.isOwn ? '/agency/price-list' : '/admin/agency/members/{name}/price-list', { path: { name: payer.user }, signal })
export const changeFunds = (user: string, change: Schemas['AgencyFundsChange'], key: string) =>
  post('/admin/agency/members/{name}/funds', { path: { name: user }, body: change, key })

export const getTopUpOptions = (signal?: AbortSignal) => get('/agency/top-ups', { signal })
export const createTopUp = (topUp: Schemas['NewAgencyTopUp'], key: string) => post('/agency/top-ups', { body: topUp, key })
export const getTopUp = (id: string, signal?: AbortSignal) => get('/agency/top-ups/{id}', { path: { id }, signal })
