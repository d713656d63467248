import type { DocumentType } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'

// The document that a passenger form starts with. Only operators who sell in yuan expect a resident
// identity card.
export function defaultDocument(): DocumentType {
  return (useSettingsStore().settings?.currency ?? 'CNY') === 'CNY' ? 'resident_id' : 'passport'
}

export const documentsRequired = (): boolean => useSettingsStore().settings?.documents_required ?? true
