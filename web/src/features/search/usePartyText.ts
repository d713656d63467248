import { useI18n } from 'vue-i18n'
import { useProductStore } from '@/features/product/productStore'
import { countedName, nameOf } from '@/features/product/productText'
import { listText } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import { countOf, type SearchParty } from './party'

type Named = { code: string; name: string; name_en: string }

function countedNames(codes: readonly string[] = [], known: () => readonly Named[] | undefined): string[] {
  return [...new Set(codes)].map((code) => countedName(nameOf(known()?.find((each) => each.code === code) ?? { name: code, name_en: code }), countOf(codes, code)))
}

// A party in phrases: "2 adults, 1 child", "Bicycle".
export function usePartyText(): (party: SearchParty) => string[] {
  const { t } = useI18n()
  return ({ adults, childAges, infants, others, extras, pass, promoCode }) => [
    listText(Object.entries({ adultCount: adults, childCount: childAges.length, infantCount: infants }).flatMap(([key, count]) => (count ? t(`party.${key}`, { count }, count) : []))),
    ...countedNames(others, () => useSettingsStore().settings?.passenger_types),
    ...countedNames(extras, () => useProductStore().products),
    pass ? t('party.pass') : '',
    promoCode ? t('promo.label') : '',
  ].filter(Boolean)
}
