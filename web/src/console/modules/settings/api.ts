import { changeIfMatch, get } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']

export type Setting = Schemas['OperatorSetting']
export type Settings = Schemas['OperatorSettings']
export type SettingValue = Schemas['SettingValue']
export type HistoryEntry = Schemas['SettingsHistoryEntry']
export type TaxRate = Extract<SettingValue, unknown[]>[number]

const path = '/admin/catalog/settings'

export const settingsApi = {
  get: (signal?: AbortSignal) => get<Settings>(path, undefined, signal),
  change: (etag: string, body: { values: Record<string, SettingValue>; comment?: string; dry_run?: boolean }) =>
    changeIfMatch<Schemas['CatalogActivation']>('PATCH', path, etag, { body }),
  history: (cursor: string, signal?: AbortSignal) => get<{ entries: HistoryEntry[]; next_cursor: string | null }>(`${path}/history`, { cursor }, signal),
}
