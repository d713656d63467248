import { changeIfMatch, get, post, putFile, remove } from '@/api/client'
import { download } from '../../ui/download'
import type {
  Activation, ActivationOptions, Collection, Diagram, Difference, Draft, DraftChange, Edit, Entity, ImportReport, ListQuery, Page, Reviewed, StationMatch, Values, Version,
} from './types'

// The client of the catalog's drafts and versions. Editors use it through useWorkingDraft.

// In place of a draft's id, it reads the catalog in force.
export const inForce = 'in-force'

const drafts = '/admin/catalog/drafts'
const versions = '/admin/catalog/versions'

// The key of an entity from its parts: keyOf('LIS', 'OPO', 'seat').
export function keyOf(...parts: (string | number | null | undefined)[]): string {
  const hex = (c: string) => `~${c.charCodeAt(0).toString(16).toUpperCase()}`
  const escaped = parts.map((part) => String(part ?? '')).map((part) => part.replace(/^\.\.?$/.test(part) ? /\./g : /[,/\\~]/g, hex))
  return escaped.join(',').replace(/,+$/, '') || (parts.length > 0 ? ',' : '')
}

export const keyParts = (key: string) => key.split(',').map((part) => part.replace(/~([0-7][0-9A-F])/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))))

const entityPath = (id: string, collection: Collection, key?: string) => `${drafts}/${id}/${collection}${key ? `/${encodeURIComponent(key)}` : ''}`
const tagOf = (draft: Draft) => `"${draft.revision}"`

export const draftsApi = {
  list: (signal?: AbortSignal) => get<{ drafts: Draft[] }>(drafts, undefined, signal).then((answer) => answer.drafts),
  create: (body: { name: string; comment?: string }) => post<Draft>(drafts, body),
  get: (id: string, signal?: AbortSignal) => get<Draft>(`${drafts}/${encodeURIComponent(id)}`, undefined, signal),
  describe: (draft: Draft, body: { name: string; comment: string }) => changeIfMatch<Draft>('PATCH', `${drafts}/${draft.id}`, tagOf(draft), { body }),
  remove: (draft: Draft) => changeIfMatch<void>('DELETE', `${drafts}/${draft.id}`, tagOf(draft)),

  entities: <C extends Collection>(id: string, collection: C, query: ListQuery, signal?: AbortSignal) =>
    get<Page<Entity<C>>>(entityPath(id, collection), query, signal),
  entity: <C extends Collection>(id: string, collection: C, key?: string, signal?: AbortSignal) =>
    get<Entity<C>>(entityPath(id, collection, key), undefined, signal),
  put: <C extends Collection>(id: string, collection: C, key: string | undefined, body: Values[C], etag?: string) =>
    changeIfMatch<Entity<C>>('PUT', entityPath(id, collection, key), etag, { body }),
  removeEntity: (id: string, collection: Collection, key: string, etag: string) => changeIfMatch<void>('DELETE', entityPath(id, collection, key), etag),
  edit: (id: string, edits: Edit[]) => post<{ revision: number; items: (Entity<Collection> | null)[] }>(`${drafts}/${id}/edits`, { edits }),

  changes: (id: string, query: ListQuery, signal?: AbortSignal) => get<Page<DraftChange>>(`${drafts}/${id}/changes`, query, signal),
  discard: (draft: Draft, { collection, key }: Pick<DraftChange, 'collection' | 'key'>) =>
    changeIfMatch<void>('DELETE', `${drafts}/${draft.id}/changes`, tagOf(draft), { query: { collection, key } }),

  upload: (draft: Draft, file: Blob, query: { encoding?: string; replace?: 'all' }, onProgress: (fraction: number) => void, signal?: AbortSignal) =>
    putFile<Draft>(`${drafts}/${draft.id}/feed`, file, { query, ifMatch: tagOf(draft), onProgress, signal }),
  feedReport: (id: string) => get<ImportReport>(`${drafts}/${id}/feed`),
  removeFeed: (draft: Draft) => changeIfMatch<void>('DELETE', `${drafts}/${draft.id}/feed`, tagOf(draft)),

  difference: (id: string, signal?: AbortSignal) => get<Reviewed & { difference: Difference }>(`${drafts}/${id}/difference`, undefined, signal),
  impact: (id: string, signal?: AbortSignal) => get<Reviewed & Omit<Activation, 'version'>>(`${drafts}/${id}/impact`, undefined, signal),
  activate: (id: string, { revision, parent }: Reviewed, options: ActivationOptions = {}) =>
    post<Activation>(`${drafts}/${id}/activation`, { revision, parent, ...options }),
  schedule: (id: string, { revision, parent }: Reviewed, at: string, options: ActivationOptions = {}) =>
    post<Draft>(`${drafts}/${id}/activation`, { revision, parent, at, ...options }),
  cancelSchedule: (id: string) => remove(`${drafts}/${id}/activation`),

  matchStations: (id: string, names: string[], signal?: AbortSignal) =>
    get<{ matches: StationMatch[] }>(`${drafts}/${id}/station-matches`, { names: names.join('\n') }, signal).then((answer) => answer.matches),
  diagram: (id: string, query: { service?: string; from?: string; to?: string; date?: string }, signal?: AbortSignal) =>
    get<Diagram>(`${drafts}/${id}/diagram`, query, signal),
}

export const versionsApi = {
  list: (signal?: AbortSignal) => get<{ in_force: number; overridden: string[]; versions: Version[] }>(versions, undefined, signal),
  difference: (to: number, from?: number, signal?: AbortSignal) =>
    get<{ from: number; to: number; difference: Difference }>(`${versions}/${to}/difference`, { from }, signal),
  export: (number: number) => download(`${versions}/${number}/export`, `catalog-${number}.zip`),
  rollBack: (number: number, body: ActivationOptions & { parent: number; dry_run?: boolean }) => post<Activation>(`${versions}/${number}/rollback`, body),
}
