import { get, post } from '@/api/client'
import type { components } from '@/api/schema'
import type { Task } from '@/agency/shared/tasks'

type Schemas = components['schemas']
export type Order = Schemas['AgencyTaskOrder']
export type Quote = Schemas['AgencyTaskQuote']
export type Proposal = Schemas['AgencyProposals']['proposals'][number]
export type OwnOffice = Schemas['AgencyOwnOffices']['offices'][number]
export type OwnTerminal = Schemas['AgencyOwnTerminals']['terminals'][number]
export type Kind = 'rail' | 'air'

export const proposeTasks = async (text: string, kind?: Kind): Promise<Proposal[]> =>
  (await post<Schemas['AgencyProposals']>('/task-proposals', { text, kind })).proposals

export const quoteTask = (order: Order, signal?: AbortSignal): Promise<Quote> => post('/task-quotes', order, undefined, signal)
export const submitTask = (order: Order, requestId: string): Promise<Task> => post('/tasks', order, requestId)

export const listOwnOffices = async (signal: AbortSignal): Promise<OwnOffice[]> =>
  (await get<Schemas['AgencyOwnOffices']>('/offices', undefined, signal)).offices

export const listOwnTerminals = async (signal: AbortSignal): Promise<OwnTerminal[]> =>
  (await get<Schemas['AgencyOwnTerminals']>('/terminals', undefined, signal)).terminals
