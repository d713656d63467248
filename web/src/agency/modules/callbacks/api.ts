import { get, post } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { ListPage } from '@/console/composables/useList'
import type { Scope } from '../../shared/useScope'

export type Callback = Schemas['AgencyCallbacks']['callbacks'][number]
export type CallbackDetail = Schemas['AgencyCallback']
export type Endpoint = Schemas['AgencyEndpoints']['endpoints'][number]

export const callbackStates: Callback['state'][] = ['waiting', 'delivered', 'given_up', 'stopped']

export async function listCallbacks({ root }: Scope, query: { user: string; state: string; about: string; cursor: string }, signal: AbortSignal): Promise<ListPage<Callback>> {
  const { callbacks, next } = await get(`${root}/callbacks`, { query: { user: query.user, state: query.state, about: query.about, before: query.cursor }, signal })
  return { rows: callbacks, next }
}
export const getCallback = ({ root }: Scope, task: string, signal: AbortSignal) => get(`${root}/callbacks/{id}`, { path: { id: task }, signal })
export const resendCallback = ({ root }: Scope, task: string) => post(`${root}/callbacks/{id}/replay`, { path: { id: task } })

// In an action on one user's callbacks, an empty `user` is the signed-in one.
export const resendPeriod = (user: string, from: string, until: string) =>
  post(user ? '/admin/agency/members/{name}/callback-replays' : '/agency/callback-replays', { path: { name: user }, body: { from, until } })
export const listEndpoints = ({ root }: Scope, user: string, signal: AbortSignal) => get(`${root}/endpoints`, { query: { user }, signal })
export const enableEndpoint = (user: string, url: string) =>
  post(user ? '/admin/agency/members/{name}/endpoints/enable' : '/agency/endpoints/enable', { path: { name: user }, body: { url } })
