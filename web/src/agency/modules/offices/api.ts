import { get, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Office = Schemas['AgencyOffice']
export type OwnOffice = Schemas['AgencyOwnOffices']['offices'][number]
export type Grant = Schemas['AgencyOfficeUser']
export type GrantTerms = Schemas['AgencyOfficeGrant']
export type PnrOwner = Schemas['AgencyPnrOwner']
export type OfficeTerminal = Pick<Schemas['AgencyOwnTerminals']['terminals'][number], 'terminal_id' | 'office' | 'pid' | 'name' | 'group' | 'mode' | 'online' | 'waiting' | 'running'>

export const listOffices = async (signal?: AbortSignal): Promise<Office[]> => (await get('/admin/agency/offices', { signal })).offices
export const listOwnOffices = async (signal?: AbortSignal): Promise<OwnOffice[]> => (await get('/offices', { signal })).offices
// Those that an administrator works for without administering them, and can pass on.
export async function listLentOffices(managed: Office[], signal?: AbortSignal): Promise<OwnOffice[]> {
  return (await listOwnOffices(signal)).filter(({ office }) => !managed.some((each) => each.office === office))
}
export const putOffice = (office: string, fields: Schemas['AgencyOfficeWish'], isNew = false) => put('/admin/agency/offices/{id}', { path: { id: office }, isNew, body: fields })

export const listGrants = async (office: string, signal?: AbortSignal): Promise<Grant[]> =>
  (await get('/admin/agency/offices/{id}/users', { path: { id: office }, signal })).grants.sort((a, b) => a.user.localeCompare(b.user))
export const putGrant = (office: string, user: string, terms: GrantTerms) =>
  put('/admin/agency/offices/{id}/users/{name}', { path: { id: office, name: user }, body: terms })
export const removeGrant = (office: string, user: string) => remove('/admin/agency/offices/{id}/users/{name}', { path: { id: office, name: user } })

export const getPnrOwner = (office: string, pnr: string) => get('/admin/agency/offices/{id}/pnrs/{name}', { path: { id: office, name: pnr } })
export const assignPnr = (office: string, pnr: string, to: Schemas['AgencyPnrAssignment']) =>
  put('/admin/agency/offices/{id}/pnrs/{name}', { path: { id: office, name: pnr }, body: to })

export async function listOfficeTerminals(office: string, isStaff: boolean, signal?: AbortSignal): Promise<OfficeTerminal[]> {
  const { terminals } = await (isStaff
    ? get('/admin/agency/terminals', { query: { office }, signal })
    : get('/terminals', { signal }))
  return terminals.filter((each) => each.office === office)
}

export const findMembers = (q: string, limit: number, signal?: AbortSignal) =>
  get('/admin/agency/members', { query: { q: q || undefined, limit }, signal })
