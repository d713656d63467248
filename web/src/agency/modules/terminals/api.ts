import { get, getBlob, post, put, remove } from '@/api/client'
import type { components, operations } from '@/api/schema'

type Schemas = components['schemas']
export type Terminal = Schemas['AgencyTerminal']
export type TerminalDetail = Schemas['AgencyTerminalDetail']
export type TerminalFields = Partial<Schemas['AgencyTerminalWish']>
export type OwnTerminal = Schemas['AgencyOwnTerminals']['terminals'][number]
export type Status = Terminal['status']
export type PnrKind = 'produced' | 'ticketed'
export type Screen = Schemas['AgencyScreens']['screens'][number] | Schemas['AgencyScreens']['images'][number]

type ListQuery = Partial<Record<keyof NonNullable<operations['listTerminals']['parameters']['query']>, string | number>>

const root = '/admin/agency/terminals'
const pathOf = (id: string): string => `${root}/${encodeURIComponent(id)}`
const limit = 25

export const listTerminals = (query: ListQuery, signal?: AbortSignal): Promise<Schemas['AgencyTerminals']> => get(root, query, signal)
export const listOwnTerminals = async (signal?: AbortSignal): Promise<OwnTerminal[]> => (await get<Schemas['AgencyOwnTerminals']>('/terminals', undefined, signal)).terminals
export const getTerminal = (id: string, signal?: AbortSignal): Promise<TerminalDetail> => get(pathOf(id), { deleted: 'true' }, signal)
export const addTerminal = (fields: TerminalFields): Promise<Terminal> => post(root, fields)
export const changeTerminal = (id: string, fields: TerminalFields): Promise<Terminal> => put(pathOf(id), fields)
export const deleteTerminal = (id: string): Promise<undefined> => remove(pathOf(id))

export const createCode = (id: string): Promise<Schemas['AgencyInvitation']> => post(`${pathOf(id)}/invitation`, undefined)
export const createSecret = (id: string): Promise<Schemas['AgencyTerminalSecret']> => post(`${pathOf(id)}/secret`, undefined)

export const listPnrs = (id: string, kind: PnrKind, before: string, signal?: AbortSignal): Promise<Schemas['AgencyTerminalPnrs']> =>
  get(`${pathOf(id)}/pnrs`, { kind, before, limit }, signal)
export const listStatusChanges = (id: string, before: string, signal?: AbortSignal): Promise<Schemas['AgencyTerminalHistory']> =>
  get(`${pathOf(id)}/history`, { before, limit }, signal)

export const requestScreen = (id: string): Promise<undefined> => post(`${pathOf(id)}/screens`, undefined)
export const getScreenImage = (id: string, image: string): Promise<Blob> => getBlob(`${pathOf(id)}/screens/${encodeURIComponent(image)}`)

// Texts and pictures together, newest first.
export async function listScreens(id: string, signal?: AbortSignal): Promise<Screen[]> {
  const { screens, images } = await get<Schemas['AgencyScreens']>(`${pathOf(id)}/screens`, undefined, signal)
  return [...images, ...screens].sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
}
