import { watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useList } from '../../composables/useList'
import type { Collection, ListQuery } from './types'
import { useWorkingDraft } from './workingDraft'

// A collection of the working draft for a DataTable, with a search. `where` names the field that the
// filter `station` applies to.
export function useEntityList<C extends Collection>(collection: C, sort: string, where?: string) {
  const draft = useWorkingDraft()
  const list = useList({
    filters: { q: '', station: '', edited: '' },
    sort,
    async load({ station, edited, ...query }, signal) {
      const filters: ListQuery = { where: where && station && `${where}:${station}`, edited: edited ? 'true' : undefined }
      const { items, total, next_cursor } = await draft.list(collection, { ...query, ...filters }, signal)
      return { rows: items, total, next: next_cursor }
    },
  })
  watch(() => draft.stamp, list.reload)
  return list
}

// Asks, and then runs a deletion from the working draft.
export function useDeletion() {
  const { t } = useI18n()
  return async (name: string, run: () => Promise<unknown>) => {
    const isDone = await confirmAction({ heading: t('c.catalog.delete.heading', { name }), text: t('c.catalog.delete.text'), action: t('c.ui.delete'), danger: true, run })
    if (isDone) toast(t('c.catalog.delete.done'))
    return isDone
  }
}
