import { get, patch, post, put, putFile, remove } from '@/api/client'
import type { Body, Query } from '@/api/contract'
import { download } from '../../ui/download'
import type { Activation, ActivationOptions, Collection, Draft, DraftChange, Edit, Entity, ListQuery, Page, Reviewed, Values } from './types'

// The client of the catalog's drafts and versions. Editors use it through useWorkingDraft.

// In place of a draft's id, it reads the catalog in force.
export const inForce = 'in-force'

// The key of an entity from its parts: keyOf('LIS', 'OPO', 'seat').
export function keyOf(...parts: (string | number | null | undefined)[]): string {
  const hex = (c: string) => `~${c.charCodeAt(0).toString(16).toUpperCase()}`
  const escaped = parts.map((part) => String(part ?? '')).map((part) => part.replace(/^\.\.?$/.test(part) ? /\./g : /[,/\\~]/g, hex))
  return escaped.join(',').replace(/,+$/, '') || (parts.length > 0 ? ',' : '')
}

export const keyParts = (key: string) => key.split(',').map((part) => part.replace(/~([0-7][0-9A-F])/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16))))

const entityPath = (key?: string) => (key ? '/admin/catalog/drafts/{draft}/{collection}/{key}' : '/admin/catalog/drafts/{draft}/{collection}')
const tagOf = (draft: Draft) => `"${draft.revision}"`

export const draftsApi = {
  list: (signal?: AbortSignal) => get('/admin/catalog/drafts', { signal }).then((answer) => answer.drafts),
  create: (body: Body<'/admin/catalog/drafts'>) => post('/admin/catalog/drafts', { body }),
  get: (id: string, signal?: AbortSignal) => get('/admin/catalog/drafts/{draft}', { path: { draft: id }, signal }),
  describe: (draft: Draft, body: Body<'/admin/catalog/drafts/{draft}', 'patch'>) =>
    patch('/admin/catalog/drafts/{draft}', { path: { draft: draft.id }, ifMatch: tagOf(draft), body }),
  remove: (draft: Draft) => remove('/admin/catalog/drafts/{draft}', { path: { draft: draft.id }, ifMatch: tagOf(draft) }),

  // The contract cannot say which collection holds which entity.
  entities: <C extends Collection>(id: string, collection: C, query: ListQuery, signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/{collection}', { path: { draft: id, collection }, query, signal }) as Promise<Page<Entity<C>>>,
  entity: <C extends Collection>(id: string, collection: C, key?: string, signal?: AbortSignal) =>
    get(entityPath(key), { path: { draft: id, collection, key }, signal }) as Promise<Entity<C>>,
  put: <C extends Collection>(id: string, collection: C, key: string | undefined, body: Values[C], etag?: string) =>
    put(entityPath(key), { path: { draft: id, collection, key }, ifMatch: etag, body }) as Promise<Entity<C>>,
  removeEntity: (id: string, collection: Collection, key: string, etag: string) =>
    remove('/admin/catalog/drafts/{draft}/{collection}/{key}', { path: { draft: id, collection, key }, ifMatch: etag }),
  edit: (id: string, edits: Edit[]) => post('/admin/catalog/drafts/{draft}/edits', { path: { draft: id }, body: { edits } }),

  changes: (id: string, query: Query<'/admin/catalog/drafts/{draft}/changes'>, signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/changes', { path: { draft: id }, query, signal }),
  discard: (draft: Draft, { collection, key }: Pick<DraftChange, 'collection' | 'key'>) =>
    remove('/admin/catalog/drafts/{draft}/changes', { path: { draft: draft.id }, ifMatch: tagOf(draft), query: { collection, key } }),

  upload: (draft: Draft, file: Blob, query: Query<'/admin/catalog/drafts/{draft}/feed', 'put'>, onProgress: (fraction: number) => void, signal?: AbortSignal) =>
    putFile('/admin/catalog/drafts/{draft}/feed', file, { path: { draft: draft.id }, query, ifMatch: tagOf(draft), onProgress, signal }),
  feedReport: (id: string) => get('/admin/catalog/drafts/{draft}/feed', { path: { draft: id } }),
  removeFeed: (draft: Draft) => remove('/admin/catalog/drafts/{draft}/feed', { path: { draft: draft.id }, ifMatch: tagOf(draft) }),

  difference: (id: string, signal?: AbortSignal) => get('/admin/catalog/drafts/{draft}/difference', { path: { draft: id }, signal }),
  impact: (id: string, signal?: AbortSignal) => get('/admin/catalog/drafts/{draft}/impact', { path: { draft: id }, signal }),
  activate: (id: string, { revision, parent }: Reviewed, options: ActivationOptions = {}) =>
    post('/admin/catalog/drafts/{draft}/activation', { path: { draft: id }, body: { revision, parent, ...options } }) as Promise<Activation>,
  schedule: (id: string, { revision, parent }: Reviewed, at: string, options: ActivationOptions = {}) =>
    post('/admin/catalog/drafts/{draft}/activation', { path: { draft: id }, body: { revision, parent, at, ...options } }),
  cancelSchedule: (id: string) => remove('/admin/catalog/drafts/{draft}/activation', { path: { draft: id } }),

  matchStations: (id: string, names: string[], signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/station-matches', { path: { draft: id }, query: { names: names.join('\n') }, signal }).then((answer) => answer.matches),
  diagram: (id: string, query: Query<'/admin/catalog/drafts/{draft}/diagram'>, signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/diagram', { path: { draft: id }, query, signal }),
}

export const versionsApi = {
  list: (signal?: AbortSignal) => get('/admin/catalog/versions', { signal }),
  difference: (to: number, from?: number, signal?: AbortSignal) =>
    get('/admin/catalog/versions/{n}/difference', { path: { n: to }, query: { from }, signal }),
  export: (number: number) => download('/admin/catalog/versions/{n}/export', `catalog-${number}.zip`, { path: { n: number } }),
  rollBack: (number: number, body: Body<'/admin/catalog/versions/{n}/rollback'>) => post('/admin/catalog/versions/{n}/rollback', { path: { n: number }, body }),
}
