import { get, post, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type ApiKey = Schemas['AgencyKey']
export type KeyChanges = Schemas['AgencyKeyWish']
export type CallbackTest = Schemas['AgencyCallbackTest']
export type SecretName = 'secret' | 'webhook_secret'
export type Secrets = Partial<Record<'api_key' | SecretName, string>>

// `user` is the owner of the keys; empty: the signed-in user.
export const listKeys = async (user: string, signal?: AbortSignal): Promise<ApiKey[]> =>
  (await get(user ? '/admin/agency/members/{name}/keys' : '/agency/keys', { path: { name: user }, signal })).keys
export const addKey = (user: string, key: KeyChanges) => post(user ? '/admin/agency/members/{name}/keys' : '/agency/keys', { path: { name: user }, body: key })
export const changeKey = (user: string, id: string, changes: KeyChanges) =>
  put(user ? '/admin/agency/keys/{id}' : '/agency/keys/{id}', { path: { id }, body: changes })
export const deleteKey = (user: string, id: string) => remove(user ? '/admin/agency/keys/{id}' : '/agency/keys/{id}', { path: { id } })
export const rotateSecret = (user: string, id: string, which: SecretName, endsNow: boolean) =>
  post(user ? '/admin/agency/keys/{id}/secret' : '/agency/keys/{id}/secret', { path: { id }, body: { which, old_ends_now: endsNow } })
export const testCallback = (user: string, id: string, url: string) =>
  post(user ? '/admin/agency/keys/{id}/test-callback' : '/agency/keys/{id}/test-callback', { path: { id }, body: { url } })
