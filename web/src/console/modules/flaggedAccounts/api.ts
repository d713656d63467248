import { get, post } from '@/api/client'
import type { Schemas } from '@/api/types'

type FlaggedAccounts = Schemas['WatchedAccounts']
export type FlaggedAccount = FlaggedAccounts['accounts'][number]

export const flaggedApi = {
  list: (signal?: AbortSignal) => get('/admin/watched', { signal }),
  clear: (id: string) => post('/admin/watched/{id}/excuse', { path: { id } }),
}
