import { get } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type Dashboard = Schemas['Dashboard']
export type Health = Schemas['DashboardHealth']
export type BoundedCount = Schemas['BoundedCount']
export type BoardDeparture = Schemas['BoardDeparture']

export const dashboardApi = {
  read: (signal?: AbortSignal) => get<Dashboard>('/admin/dashboard', undefined, signal),
}
