import { languages, type Language } from '@/i18n/languages'
import { useSettingsStore } from '@/stores/settings'

export const allLanguages = Object.keys(languages) as Language[]

// The first is the default. During an upgrade, a node of the previous release names none.
export const offeredLanguages = (): [Language, ...Language[]] => (useSettingsStore().settings?.languages ?? ['zh', 'en']) as [Language, ...Language[]]

export const languageOptions = (codes: readonly Language[]): { value: Language; text: string }[] => codes.map((value) => ({ value, text: languages[value].name }))
