import { get, post, put, remove } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type ApiKey = Schemas['AgencyKey']
export type KeyChanges = Schemas['AgencyKeyWish']
export type NewKey = Schemas['NewAgencyKey']
export type CallbackTest = Schemas['AgencyCallbackTest']
export type SecretName = 'secret' | 'webhook_secret'
export type Secrets = Partial<Record<'api_key' | SecretName, string>>

// `user` is the owner of the keys; empty: the signed-in user.
const keysOf = (user: string): string => (user ? `/admin/agency/members/${encodeURIComponent(user)}/keys` : '/agency/keys')
const keyAt = (user: string, id: string): string => `${user ? '/admin' : ''}/agency/keys/${id}`

export const listKeys = async (user: string, signal?: AbortSignal): Promise<ApiKey[]> => (await get<Schemas['AgencyKeys']>(keysOf(user), undefined, signal)).keys
export const addKey = (user: string, key: KeyChanges): Promise<NewKey> => post(keysOf(user), key)
export const changeKey = (user: string, id: string, changes: KeyChanges): Promise<ApiKey> => put(keyAt(user, id), changes)
export const deleteKey = (user: string, id: string): Promise<undefined> => remove(keyAt(user, id))
export const rotateSecret = (user: string, id: string, which: SecretName, endsNow: boolean): Promise<Secrets> =>
  post(`${keyAt(user, id)}/secret`, { which, old_ends_now: endsNow })
export const testCallback = (user: string, id: string, url: string): Promise<CallbackTest> => post(`${keyAt(user, id)}/test-callback`, { url })
