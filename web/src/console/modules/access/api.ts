import { get, post, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Role = Schemas['Role']
export type Permission = Schemas['Permission']
export type PermissionGroup = Schemas['PermissionGroup']
export type Invitation = Schemas['StaffInvitation']
export type IssuedInvitation = Schemas['IssuedInvitation']
export type Grant = Schemas['Grant']
export type ApiClient = Schemas['ApiClient']
export type ClientSecret = Schemas['ClientSecret']

export const accessApi = {
  roles: (signal?: AbortSignal) => get('/admin/roles', { signal }),
  saveRole: (name: string, title: string, permissions: string[], isNew: boolean) => put('/admin/roles/{name}', { path: { name }, isNew, body: { title, permissions } }),
  deleteRole: (name: string) => remove('/admin/roles/{name}', { path: { name } }),
  requireSecondFactor: (name: string, required: boolean) => put('/admin/roles/{name}/second-factor', { path: { name }, body: { required } }),
  resetSecondFactor: (username: string) => remove('/admin/staff/{username}/second-factor', { path: { username } }),
  grants: (signal?: AbortSignal) => get('/admin/grants', { signal }),
  grant: (grant: Schemas['NewGrant']) => put('/admin/grants', { body: grant }),
  revoke: (id: number) => remove('/admin/grants/{id}', { path: { id } }),
  invitations: (signal?: AbortSignal) => get('/admin/invitations', { signal }),
  invite: (body: Schemas['NewInvitation']) => post('/admin/invitations', { body }),
  resendInvitation: (id: number, asLink: boolean) => post('/admin/invitations/{id}/resend', { path: { id }, body: { as_link: asLink } }),
  revokeInvitation: (id: number) => remove('/admin/invitations/{id}', { path: { id } }),
  previewInvitation: (token: string) => post('/invitations/preview', { body: { token } }),
  acceptInvitation: (body: { token: string; username: string; password: string }) => post('/invitations/accept', { body }),
  acceptOwnInvitation: (token: string) => post('/me/invitations', { body: { token } }),
  clients: (signal?: AbortSignal) => get('/admin/clients', { signal }),
  saveClient: (name: string, title: string, isNew: boolean) => put('/admin/clients/{name}', { path: { name }, isNew, body: { title } }),
  deleteClient: (name: string) => remove('/admin/clients/{name}', { path: { name } }),
}
