import { useI18n } from 'vue-i18n'
import { listText } from '@/i18n/format'
import type { SearchParty } from './party'

// A party in words: "2 adults, 1 child".
export function usePartyText(): (party: SearchParty) => string {
  const { t } = useI18n()
  return ({ adults, childAges, infants }) =>
    listText(Object.entries({ adultCount: adults, childCount: childAges.length, infantCount: infants })
      .flatMap(([key, count]) => (count ? t(`party.${key}`, { count }, count) : [])))
}
