import { get, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Role = Schemas['Role']
export type Permission = Schemas['Permission']
export type Grant = Schemas['Grant']
export type ApiClient = Schemas['ApiClient']
export type ClientSecret = Schemas['ClientSecret']

export const accessApi = {
  roles: (signal?: AbortSignal) => get('/admin/roles', { signal }),
  saveRole: (name: string, title: string, permissions: string[]) => put('/admin/roles/{name}', { path: { name }, body: { title, permissions } }),
  deleteRole: (name: string) => remove('/admin/roles/{name}', { path: { name } }),
  grants: (signal?: AbortSignal) => get('/admin/grants', { signal }),
  grant: (grant: Schemas['NewGrant']) => put('/admin/grants', { body: grant }),
  revoke: (id: number) => remove('/admin/grants/{id}', { path: { id } }),
  clients: (signal?: AbortSignal) => get('/admin/clients', { signal }),
  saveClient: (name: string, title: string) => put('/admin/clients/{name}', { path: { name }, body: { title } }),
  deleteClient: (name: string) => remove('/admin/clients/{name}', { path: { name } }),
}
