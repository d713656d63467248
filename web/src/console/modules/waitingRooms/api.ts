import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

export type Sale = components['schemas']['Sale']
export type NewSale = Omit<components['schemas']['NewSale'], 'admission_seconds' | 'account_age_hours' | 'entries_max'>

const sale = (id: string) => `/admin/sales/${encodeURIComponent(id)}`

export const waitingRoomApi = {
  list: (signal?: AbortSignal) => get<{ sales: Sale[] }>('/sales', undefined, signal),
  create: (plan: NewSale) => post<Sale>('/admin/sales', plan),
  changeRate: (id: string, perMinute: number) => post<Sale>(`${sale(id)}/pace`, { per_minute: perMinute }),
  end: (id: string) => post<Sale>(`${sale(id)}/end`, undefined),
}
