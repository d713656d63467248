import { get, post, put, remove } from '@/api/client'
import type { components, operations } from '@/api/schema'
import { locale } from '@/i18n'
import { download } from '../../ui/download'

type Schemas = components['schemas']
type Json<Name extends 'listCustomers' | 'searchCustomers'> = operations[Name]['responses'][200]['content']['application/json']

export type Customer = Schemas['Customer']
export type CustomerMatch = Schemas['CustomerMatch']
export type CustomerDetail = Schemas['CustomerDetail']

const path = (id: string) => `/admin/customers/${encodeURIComponent(id)}`
const balancePath = (username: string) => `/admin/balances/${encodeURIComponent(username)}`

export const listCustomers = (query: Record<string, string>, signal?: AbortSignal) => get<Json<'listCustomers'>>('/admin/customers', query, signal)
export const searchCustomers = (q: string, signal?: AbortSignal) => post<Json<'searchCustomers'>>('/admin/customer-searches', { q }, undefined, signal)
export const exportCustomers = (query: Record<string, string>, format: 'csv' | 'xlsx') =>
  download('/admin/customer-export', `customers.${format}`, { ...query, format, lang: locale.value })

export const getCustomer = (id: string, signal?: AbortSignal) => get<CustomerDetail>(path(id), undefined, signal)
export const setCustomerStatus = (id: string, status: Customer['status']) => put<void>(`${path(id)}/status`, { status })
export const exportCustomerData = (id: string) => download(`${path(id)}/data`, `customer-${id}.json`)
export const eraseCustomer = (id: string) => remove(path(id))

export const getBalance = (username: string, signal?: AbortSignal) => get<Schemas['Balance']>(balancePath(username), undefined, signal).then(({ balance }) => balance.amount)
export const setBalance = (username: string, balance: number, was: number) => put<Schemas['Balance']>(balancePath(username), { balance, was })

// A guest's username is only an id, so its traveller stands for it.
export const customerLabel = (customer: Pick<Customer, 'kind' | 'username' | 'name'>, t: (key: string) => string) =>
  customer.kind === 'guest' ? (customer.name ?? t('c.customers.guest')) : customer.username
