import { i18n } from '@/i18n'
import type { Draft } from '../types'

// What a draft holds: "uploaded timetable · 2 changes".
export function contentText({ feed, changes }: Draft): string {
  const { t } = i18n.global
  return [feed && t('c.catalog.draft.withFeed'), (changes > 0 || !feed) && t('c.catalog.draft.changeCount', changes)].filter(Boolean).join(' · ')
}
