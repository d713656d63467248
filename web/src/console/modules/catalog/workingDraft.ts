import { useLocalStorage } from '@vueuse/core'
import { defineStore } from 'pinia'
import { computed, ref, shallowRef, watch } from 'vue'
import { serverNow } from '@/api/clock'
import type { Problem } from '@/api/problem'
import { i18n } from '@/i18n'
import { instantText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { useResource } from '../../composables/useResource'
import { draftsApi, inForce } from './api'
import { hasCode, reworded } from './refusals'
import type { ActivationOptions, Collection, Draft, Edit, Entity, ListQuery, Values } from './types'

const pageSizeMax = 200

// Someone else changed the entity after it was read. Nothing was saved.
export const isEditConflict = (problem: Problem | undefined) => problem?.code === 'precondition_failed'

// The draft that this user's editors read and write. Without one they show the catalog in force, and
// the first edit creates one.
export const useWorkingDraft = defineStore('working-draft', () => {
  const session = useSessionStore()
  const access = useAccessStore()
  const settings = useSettingsStore()
  const chosen = useLocalStorage(() => `chepiao.draft.${session.username ?? ''}`, '', { writeDefaults: false, flush: 'sync' })
  const current = shallowRef<Draft>()
  // Rises whenever the catalog as shown may have changed.
  const stamp = ref(0)

  const source = computed(() => chosen.value || inForce)
  const mayEdit = computed(() => access.may('putDraftEntity') && (chosen.value !== '' || access.may('createDraft')))
  const editable = computed(() => mayEdit.value && (current.value?.state ?? 'open') === 'open')

  // Makes a draft the working one; without one, the editors show the catalog in force.
  function choose(draft?: Draft) {
    const before = current.value
    current.value = draft?.state === 'activated' ? undefined : draft
    const id = current.value?.id ?? ''
    if (id !== chosen.value) chosen.value = id
    else if (before && before.revision !== draft?.revision) ++stamp.value
  }

  async function refresh() {
    const id = chosen.value
    if (!id) return
    try {
      const draft = await draftsApi.get(id)
      const isOutdated = draft.id === current.value?.id && draft.revision < current.value.revision
      if (id === chosen.value && !isOutdated) choose(draft)
    } catch (error) {
      if (!hasCode(error, 'unknown_draft')) throw error
      if (id === chosen.value) choose()
    }
  }

  const refreshQuietly = () => refresh().catch(() => undefined)

  // Another tab or another user changes the choice too.
  watch(
    chosen,
    (id) => {
      ++stamp.value
      if (current.value?.id === id) return
      current.value = undefined
      void refreshQuietly()
    },
    { immediate: true, flush: 'sync' },
  )

  let creating: Promise<Draft> | undefined

  async function create(name?: string): Promise<Draft> {
    const usualName = () => i18n.global.t('c.catalog.draft.usualName', { time: instantText(new Date(serverNow()).toISOString(), settings.settings?.zone) })
    const draft = await draftsApi.create({ name: name ?? usualName() })
    choose(draft)
    return draft
  }

  // The working draft as it is now. It is created if there is none, or if it was activated or deleted.
  async function ensure(name?: string): Promise<Draft> {
    await refresh()
    return current.value ?? (creating ??= create(name).finally(() => (creating = undefined)))
  }

  async function read<Result>(request: (id: string) => Promise<Result>): Promise<Result> {
    try {
      return await request(source.value)
    } catch (error) {
      if (!hasCode(error, 'unknown_draft')) throw error
      await refresh()
      return request(source.value)
    }
  }

  async function write<Result>(request: (id: string) => Promise<Result>): Promise<Result> {
    const { id } = await ensure()
    try {
      const result = await request(id)
      await refreshQuietly()
      return result
    } catch (error) {
      throw reworded(error)
    }
  }

  const list = <C extends Collection>(collection: C, query: ListQuery = {}, signal?: AbortSignal) =>
    read((id) => draftsApi.entities(id, collection, query, signal))

  // Every page of a collection that is known to be small.
  async function all<C extends Collection>(collection: C, query: ListQuery = {}, signal?: AbortSignal): Promise<Entity<C>[]> {
    const items: Entity<C>[] = []
    let cursor: string | undefined
    do {
      const page = await list(collection, { ...query, limit: pageSizeMax, cursor }, signal)
      items.push(...page.items)
      cursor = page.next_cursor ?? undefined
    } while (cursor)
    return items
  }

  // A document, such as `network`, has no key.
  const get = <C extends Collection>(collection: C, key?: string, signal?: AbortSignal) => read((id) => draftsApi.entity(id, collection, key, signal))

  const find = <C extends Collection>(collection: C, key: string, signal?: AbortSignal) =>
    get(collection, key, signal).catch((error: unknown) => (hasCode(error, 'unknown_entity') ? undefined : Promise.reject(error)))

  // Without the `etag` that it was read with, the entity must be new.
  const save = <C extends Collection>(collection: C, key: string | undefined, value: Values[C], etag?: string) =>
    write((id) => draftsApi.put(id, collection, key, value, etag))

  const remove = (collection: Collection, key: string, etag: string) => write((id) => draftsApi.removeEntity(id, collection, key, etag))

  // All or none, in order. A refusal has the position of its edit in `details.index`.
  const apply = (edits: Edit[]) => write((id) => draftsApi.edit(id, edits)).then((answer) => answer.items)

  // Call it after an activation or a rollback, which may also change the currency and the time zone.
  async function noteNewVersion() {
    await Promise.all([refreshQuietly(), settings.load()])
    ++stamp.value
  }

  // Activates the working draft without a review, unless a sold ticket would lose its train.
  async function activate(options?: ActivationOptions) {
    const { id } = await ensure()
    const activation = await draftsApi.activate(id, await draftsApi.impact(id), options)
    await noteNewVersion()
    return activation
  }

  return { current, source, stamp, mayEdit, editable, choose, create, ensure, refresh, refreshQuietly, noteNewVersion, read, list, all, get, find, save, remove, apply, activate }
})

// Loads something from the working draft, and again when the draft or one of `sources` changes. A form
// must copy the result and keep its etag, so that a reload does not replace what is being typed.
export function useCatalogLoad<Result>(loader: (signal: AbortSignal) => Promise<Result>, ...sources: (() => unknown)[]) {
  const draft = useWorkingDraft()
  return useResource(loader, { watch: () => JSON.stringify([draft.stamp, ...sources.map((source) => source())]) })
}
