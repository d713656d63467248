import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave } from 'vue-router'
import { useEventListener } from '@vueuse/core'
import { confirmAction } from '@/console/composables/confirm'

// Asks before unsaved changes are left behind. Returns that question, for leaving in other ways.
export function useLeaveWarning(isUnsaved: () => boolean) {
  const { t } = useI18n()
  const mayLeave = async () => !isUnsaved() || confirmAction({ heading: t('c.pricing.unsaved'), action: t('c.pricing.discard'), danger: true })
  onBeforeRouteLeave(mayLeave)
  useEventListener('beforeunload', (event) => {
    if (isUnsaved()) event.preventDefault()
  })
  return mayLeave
}
