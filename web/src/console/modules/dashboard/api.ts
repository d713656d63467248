import { get, post } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Dashboard = Schemas['Dashboard']
export type Health = Schemas['DashboardHealth']
export type BoundedCount = Schemas['BoundedCount']
export type BoardDeparture = Schemas['BoardDeparture']

export const dashboardApi = {
  read: (signal?: AbortSignal) => get('/admin/dashboard', { signal }),
  confirmClock: () => post('/admin/clock/confirm'),
}
