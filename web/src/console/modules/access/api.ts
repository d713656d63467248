import { get, put, remove } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type Role = Schemas['Role']
export type Permission = Schemas['Permission']
export type Grant = Schemas['Grant']
export type ApiClient = Schemas['ApiClient']
export type ClientSecret = Schemas['ClientSecret']

const segment = encodeURIComponent

export const accessApi = {
  roles: (signal?: AbortSignal) => get<Schemas['Roles']>('/admin/roles', undefined, signal),
  saveRole: (name: string, title: string, permissions: string[]) => put<Role>(`/admin/roles/${segment(name)}`, { title, permissions }),
  deleteRole: (name: string) => remove(`/admin/roles/${segment(name)}`),
  grants: (signal?: AbortSignal) => get<{ grants: Grant[] }>('/admin/grants', undefined, signal),
  grant: (grant: Schemas['NewGrant']) => put<Grant>('/admin/grants', grant),
  revoke: (id: number) => remove(`/admin/grants/${id}`),
  clients: (signal?: AbortSignal) => get<{ clients: ApiClient[] }>('/admin/clients', undefined, signal),
  saveClient: (name: string, title: string) => put<ClientSecret>(`/admin/clients/${segment(name)}`, { title }),
  deleteClient: (name: string) => remove(`/admin/clients/${segment(name)}`),
}
