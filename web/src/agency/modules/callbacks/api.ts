import { get, post } from '@/api/client'
import type { components } from '@/api/schema'
import type { ListPage } from '@/console/composables/useList'
import type { Scope } from '../../shared/useScope'

type Schemas = components['schemas']
export type Callback = Schemas['AgencyCallbacks']['callbacks'][number]
export type CallbackDetail = Schemas['AgencyCallback']
export type Endpoint = Schemas['AgencyEndpoints']['endpoints'][number]

export const callbackStates: Callback['state'][] = ['waiting', 'delivered', 'given_up', 'stopped']

// Where an action on one user's callbacks goes. Empty `user`: the signed-in user's own.
const ownerPath = (user: string): string => (user ? `/admin/agency/members/${encodeURIComponent(user)}` : '/agency')

export async function listCallbacks({ root }: Scope, query: { user: string; state: string; cursor: string }, signal: AbortSignal): Promise<ListPage<Callback>> {
  const { callbacks, next } = await get<Schemas['AgencyCallbacks']>(`${root}/callbacks`, { user: query.user, state: query.state, before: query.cursor }, signal)
  return { rows: callbacks, next }
}
export const getCallback = ({ root }: Scope, task: string, signal: AbortSignal): Promise<CallbackDetail> => get(`${root}/callbacks/${encodeURIComponent(task)}`, undefined, signal)
export const resendCallback = ({ root }: Scope, task: string): Promise<undefined> => post(`${root}/callbacks/${encodeURIComponent(task)}/replay`, undefined)
export const resendPeriod = (user: string, from: string, until: string): Promise<{ callbacks: number }> => post(`${ownerPath(user)}/callback-replays`, { from, until })
export const listEndpoints = ({ root }: Scope, user: string, signal: AbortSignal): Promise<Schemas['AgencyEndpoints']> => get(`${root}/endpoints`, { user }, signal)
export const enableEndpoint = (user: string, url: string): Promise<undefined> => post(`${ownerPath(user)}/endpoints/enable`, { url })
