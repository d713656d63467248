import { get, patch } from '@/api/client'
import type { Body } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type Setting = Schemas['OperatorSetting']
export type Settings = Schemas['OperatorSettings']
export type SettingValue = Schemas['SettingValue']
export type HistoryEntry = Schemas['SettingsHistoryEntry']
export type SettingItem = Extract<SettingValue, unknown[]>[number]
export type TaxRate = Extract<SettingItem, { permille: number }>
export type StationCountry = Extract<SettingItem, { stations: string[] }>
export type BorderCrossing = Extract<SettingItem, { between: string[] }>

export const settingsApi = {
  get: (signal?: AbortSignal) => get('/admin/catalog/settings', { signal }),
  change: (etag: string, body: Body<'/admin/catalog/settings', 'patch'>) =>
    patch('/admin/catalog/settings', { ifMatch: etag, body }),
  history: (cursor: string, signal?: AbortSignal) => get('/admin/catalog/settings/history', { query: { cursor }, signal }),
}
