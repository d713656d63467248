import { useI18n } from 'vue-i18n'
import { useProblemText } from '@/composables/useProblemText'
import type { Batch, BatchResult } from './api'

// Why an action was refused for one task. The API's general codes get words that fit the action.
export function useBatchText(): (action: Batch['action'], result: BatchResult) => string {
  const { t, te } = useI18n()
  const problemText = useProblemText()
  return (action, { code = '', field, detail = '', detail_zh: zh = '' }) => {
    const key = `a.tasks.refusals.${action}.${code}${field ? `_${field}` : ''}`
    return te(key) ? t(key) : problemText({ code, field, status: 0, text: { zh, en: detail } })
  }
}
