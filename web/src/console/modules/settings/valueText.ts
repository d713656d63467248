import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { locale } from '@/i18n'
import { countryName } from '@/i18n/countries'
import type { Setting, SettingItem, SettingValue } from './api'

export const inLanguage = (text: Setting['title']) => text[locale.value]

// A setting's value as people read it: "600 seconds", "May travel alone".
export function useValueText() {
  const { t } = useI18n()
  const format = useFormat()
  const country = (code: string) => countryName(code, locale.value)

  function itemText(item: SettingItem): string {
    if ('stations' in item) return `${country(item.code)}: ${item.stations.join(', ')}`
    if ('between' in item) return `${item.between.join(' – ')} (${Object.entries(item.km).map(([code, km]) => `${country(code)} ${km} km`).join(', ')})`
    const conditions = [
      item.country && country(item.country),
      item.up_to_km && t('c.settings.upToKm', { km: item.up_to_km }),
      item.cross_border && t('c.settings.acrossBorder'),
      ...(item.products ?? []),
    ].filter(Boolean)
    return t('c.settings.rateFrom', { percent: item.permille / 10, from: item.from }) + (conditions.length ? ` (${conditions.join(', ')})` : '')
  }

  return (setting: Setting | undefined, value: SettingValue): string => {
    if (Array.isArray(value)) return value.map(itemText).join('; ') || t('c.settings.none')
    if (typeof value === 'number') return setting?.unit ? t(`c.settings.amount.${setting.unit}`, { n: format.number(value) }, value) : format.number(value)
    if (setting?.type === 'country' && value) return country(value)
    const choice = setting?.choices?.find((each) => each.value === value)
    return choice ? inLanguage(choice.title) : (value ?? t('c.settings.none'))
  }
}
