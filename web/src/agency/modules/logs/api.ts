import { get } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'
import type { ListPage } from '@/console/composables/useList'
import type { Scope } from '../../shared/useScope'
import { periodOf } from './period'

export type Call = Schemas['AgencyCalls']['calls'][number]
export type Operation = Schemas['AgencyOperations']['operations'][number]
export type TerminalEvent = Schemas['AgencyTerminalEvents']['events'][number]

// `from` and `until` are days.
type LogQuery = { from: string; until: string; cursor: string }

const queryOf = ({ cursor, ...filters }: LogQuery) => ({ ...filters, ...periodOf(filters), before: cursor })

export async function listCalls({ root }: Scope, query: LogQuery & Query<'/admin/agency/calls'>, signal: AbortSignal): Promise<ListPage<Call>> {
  const { calls, next } = await get(`${root}/calls`, { query: queryOf(query), signal })
  return { rows: calls, next }
}

export async function listOperations({ root }: Scope, query: LogQuery & Query<'/admin/agency/operations'>, signal: AbortSignal): Promise<ListPage<Operation>> {
  const { operations, next } = await get(`${root}/operations`, { query: queryOf(query), signal })
  return { rows: operations, next }
}

export async function listTerminalEvents({ root }: Scope, query: LogQuery & Query<'/admin/agency/terminal-events'>, signal: AbortSignal): Promise<ListPage<TerminalEvent>> {
  const { events, next } = await get(`${root}/terminal-events`, { query: queryOf(query), signal })
  return { rows: events, next }
}
