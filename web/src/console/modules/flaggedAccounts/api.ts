import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

type FlaggedAccounts = components['schemas']['WatchedAccounts']
export type FlaggedAccount = FlaggedAccounts['accounts'][number]

export const flaggedApi = {
  list: (signal?: AbortSignal) => get<FlaggedAccounts>('/admin/watched', undefined, signal),
  clear: (id: string) => post<void>(`/admin/watched/${encodeURIComponent(id)}/excuse`, undefined),
}
