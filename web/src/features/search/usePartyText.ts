import { useI18n } from 'vue-i18n'
import type { SearchParty } from './party'

// A party in words: "2 adults, 1 child".
export function usePartyText(): (party: SearchParty) => string {
  const { t, locale } = useI18n()
  return ({ adults, childAges, infants }) =>
    Object.entries({ adultCount: adults, childCount: childAges.length, infantCount: infants })
      .flatMap(([key, count]) => (count ? t(`party.${key}`, { count }, count) : []))
      .join(locale.value === 'zh' ? '、' : ', ')
}
