import { get, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { ListPage } from '@/console/composables/useList'

export type Disruption = Schemas['AgencyDisruption']
export type Subscription = Schemas['AgencyDisruptionCallback']

export async function listDisruptions(reference: string, before: string, signal: AbortSignal): Promise<ListPage<Disruption>> {
  const { disruptions, next } = await get('/agency/disruptions', { query: { reference, before }, signal })
  return { rows: disruptions, next }
}

export const getSubscription = (signal: AbortSignal) => get('/agency/disruption-callback', { signal })
export const subscribe = (body: Schemas['AgencyDisruptionCallbackRequest']) => put('/agency/disruption-callback', { body })
export const unsubscribe = () => remove('/agency/disruption-callback')

// The form for a task that retrieves the PNR.
export const pnrLink = (pnr: string): string => `/new-task?pnr=${pnr}`
