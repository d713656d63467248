import type { Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import type { Entity } from '../types'
import { useDeletion } from '../useEntityList'
import { useWorkingDraft } from '../workingDraft'

export type Service = Entity<'services'>

export interface Copying {
  service: Service
  isReturn: boolean
}

export const titleOf = ({ numbers }: Pick<Service, 'numbers'>) => numbers.join('/')

// The menu of a service, in the list and on its page.
export function useServiceActions(copying: Ref<Copying | undefined>, afterDeletion?: () => unknown) {
  const { t } = useI18n()
  const router = useRouter()
  const access = useAccessStore()
  const draft = useWorkingDraft()
  const confirmDeletion = useDeletion()

  async function remove(service: Service) {
    if (await confirmDeletion(titleOf(service), () => draft.remove('services', service.key, service.etag))) afterDeletion?.()
  }

  return (service: Service) => [
    draft.editable && { text: t('c.catalog.service.copy'), run: () => (copying.value = { service, isReturn: false }) },
    draft.editable && { text: t('c.catalog.service.makeReturn'), run: () => (copying.value = { service, isReturn: true }) },
    access.may('getDraftDiagram') && { text: t('c.catalog.service.showDiagram'), run: () => router.push({ path: '/catalog/diagram', query: { service: service.key } }) },
    draft.editable && { text: t('c.ui.delete'), danger: true, run: () => remove(service) },
  ]
}
