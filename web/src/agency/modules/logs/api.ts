import { get } from '@/api/client'
import type { components } from '@/api/schema'
import type { ListPage } from '@/console/composables/useList'
import type { Scope } from '../../shared/useScope'
import { periodOf } from './period'

type Schemas = components['schemas']
export type Call = Schemas['AgencyCalls']['calls'][number]
export type Operation = Schemas['AgencyOperations']['operations'][number]
export type TerminalEvent = Schemas['AgencyTerminalEvents']['events'][number]

// `from` and `until` are days.
type LogQuery = { from: string; until: string; cursor: string } & Record<string, string>

async function readLog<Row>(path: string, member: string, { cursor, ...filters }: LogQuery, signal: AbortSignal): Promise<ListPage<Row>> {
  const page = await get<Record<string, unknown>>(path, { ...filters, ...periodOf(filters), before: cursor }, signal)
  return { rows: page[member] as Row[], next: page['next'] as string | null }
}

export const listCalls = ({ root }: Scope, query: LogQuery, signal: AbortSignal): Promise<ListPage<Call>> => readLog(`${root}/calls`, 'calls', query, signal)
export const listOperations = ({ root }: Scope, query: LogQuery, signal: AbortSignal): Promise<ListPage<Operation>> => readLog(`${root}/operations`, 'operations', query, signal)
export const listTerminalEvents = ({ root }: Scope, query: LogQuery, signal: AbortSignal): Promise<ListPage<TerminalEvent>> =>
  readLog(`${root}/terminal-events`, 'events', query, signal)
