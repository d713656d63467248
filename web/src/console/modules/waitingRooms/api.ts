import { get, post } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Sale = Schemas['Sale']
export type NewSale = Omit<Schemas['NewSale'], 'admission_seconds' | 'account_age_hours' | 'entries_max'>

export const waitingRoomApi = {
  list: (signal?: AbortSignal) => get('/sales', { signal }),
  create: (plan: NewSale) => post('/admin/sales', { body: plan }),
  changeRate: (id: string, perMinute: number) => post('/admin/sales/{id}/pace', { path: { id }, body: { per_minute: perMinute } }),
  end: (id: string) => post('/admin/sales/{id}/end', { path: { id } }),
}
