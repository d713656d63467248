import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { locale } from '@/i18n'
import type { Setting, SettingValue } from './api'

export const inLanguage = (text: Setting['title']) => text[locale.value]

// A setting's value as people read it: "600 seconds", "May travel alone".
export function useValueText() {
  const { t } = useI18n()
  const format = useFormat()
  return (setting: Setting | undefined, value: SettingValue): string => {
    if (Array.isArray(value)) return value.map(({ from, permille, products }) => t('c.settings.rateFrom', { percent: permille / 10, from }) + (products ? ` (${products.join(', ')})` : '')).join('; ') || t('c.settings.none')
    if (typeof value === 'number') return setting?.unit ? t(`c.settings.amount.${setting.unit}`, { n: format.number(value) }, value) : format.number(value)
    const choice = setting?.choices?.find((each) => each.value === value)
    return choice ? inLanguage(choice.title) : (value ?? t('c.settings.none'))
  }
}
