import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type FundsRow = Schemas['AgencyFunds']['funds'][number]
export type Entry = Schemas['AgencyEntries']['entries'][number]
export type Day = Schemas['AgencyDays']['days'][number]
export type ListedPrice = Schemas['AgencyListedPrice']
export type TopUp = Schemas['AgencyTopUp']
export type TopUpOptions = Schemas['AgencyTopUps']
type Query = Record<string, string | undefined>

// Whose billing a page shows. Staff name a user, or nobody for all of theirs.
export interface Payer {
  isOwn: boolean
  user: string
}

export const rootOf = (payer: Payer): string => (payer.isOwn ? '/agency' : '/admin/agency')
export const userQueryOf = (payer: Payer): Query => (payer.isOwn ? {} : { user: payer.user })
const memberPath = (user: string): string => `/admin/agency/members/${encodeURIComponent(user)}`
const accountOf = (payer: Payer): string => (payer.isOwn ? '/agency' : memberPath(payer.user))

export const listFunds = (payer: Payer, query: Query, signal?: AbortSignal): Promise<Schemas['AgencyFunds']> =>
  get(`${rootOf(payer)}/funds`, { ...userQueryOf(payer), ...query }, signal)
export const listEntries = (payer: Payer, query: Query, signal?: AbortSignal): Promise<Schemas['AgencyEntries']> => get(`${accountOf(payer)}/entries`, query, signal)
export const listDays = (payer: Payer, query: Query, signal?: AbortSignal): Promise<Schemas['AgencyDays']> => get(`${accountOf(payer)}/days`, query, signal)
export const getPriceList = (payer: Payer, signal?: AbortSignal): Promise<Schemas['AgencyPriceList']> => get(`${accountOf(payer)}/price-list`, undefined, signal)
export const changeFunds = (user: string, change: Schemas['AgencyFundsChange'], key: string): Promise<Schemas['AgencyBalance']> =>
  post(`${memberPath(user)}/funds`, change, key)

export const getTopUpOptions = (signal?: AbortSignal): Promise<TopUpOptions> => get('/agency/top-ups', undefined, signal)
export const createTopUp = (topUp: Schemas['NewAgencyTopUp'], key: string): Promise<TopUp> => post('/agency/top-ups', topUp, key)
export const getTopUp = (id: string, signal?: AbortSignal): Promise<TopUp> => get(`/agency/top-ups/${encodeURIComponent(id)}`, undefined, signal)
