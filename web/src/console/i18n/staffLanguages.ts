import { locale } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'

// Chinese goes by its English name where neither the reader nor the operator uses it.
export function chineseName(): string {
  const { country, languages = [] } = useSettingsStore().settings ?? {}
  return locale.value === 'zh' || country === 'CN' || languages.includes('zh') ? '中文' : 'Chinese'
}

// The languages of what staff read, as options of a select.
export const staffLanguages = () => [{ value: 'zh', text: chineseName() }, { value: 'en', text: 'English' }] as const
