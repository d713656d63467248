import { get, post, put, remove } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type Member = Schemas['AgencyMembership']
export type MemberDetail = Schemas['AgencyMemberDetail']
export type PasswordReset = Schemas['AgencyPasswordReset']
export type MemberQuery = Partial<Record<'q' | 'status' | 'role' | 'scope' | 'before', string>> & { limit?: number }

const members = '/admin/agency/members'
const member = (name: string): string => `${members}/${encodeURIComponent(name)}`

export const listMembers = (query: MemberQuery, signal?: AbortSignal) => get<Schemas['AgencyMembers']>(members, query, signal)
export const getMember = (name: string, signal?: AbortSignal) => get<MemberDetail>(member(name), undefined, signal)
export const addMember = (user: Schemas['NewAgencyMember']) => post<Member>(members, user)
export const changeMember = (name: string, changes: Schemas['AgencyMemberWish']) => put<Member>(member(name), changes)
export const approveMember = (name: string, rights: Schemas['AgencyMemberApproval']) => post<Member>(`${member(name)}/approval`, rights)
export const setMemberStatus = (name: string, status: 'active' | 'disabled') => put<Member>(`${member(name)}/status`, { status })
export const resetMemberPassword = (name: string) => post<PasswordReset>(`${member(name)}/password-reset`, undefined)
export const deleteMember = (name: string) => remove(member(name))
export const applyForMembership = (scope: string) => post<Member>('/agency/me', { scope })

export const listMemberKeys = (name: string, signal?: AbortSignal) => get<Schemas['AgencyKeys']>(`${member(name)}/keys`, undefined, signal)
