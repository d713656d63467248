// The languages that have a catalog. `tag` gives the formats for a browser that names no region.
export const languages = {
  zh: { name: '中文', tag: 'zh-CN' },
  en: { name: 'English', tag: 'en-GB' },
  de: { name: 'Deutsch', tag: 'de-DE' },
  fr: { name: 'Français', tag: 'fr-FR' },
  es: { name: 'Español', tag: 'es-ES' },
} as const

export type Language = keyof typeof languages

export const isLanguage = (code: unknown): code is Language => typeof code === 'string' && Object.hasOwn(languages, code)

// For `lang` attributes. The region makes browsers choose fonts for simplified Chinese.
export const languageTag = (language: Language): string => (language === 'zh' ? 'zh-CN' : language)

// The first of the wanted tags whose language is offered, or else the operator's default.
export function bestLanguage(wanted: readonly string[], offered: readonly Language[]): Language {
  return wanted.flatMap((tag) => offered.filter((code) => code === tag.toLowerCase().split('-')[0]))[0] ?? offered[0] ?? 'en'
}

// The browser's own variety of a language, such as de-CH. Other regions of Chinese would mix in traditional characters.
export function regionalTag(language: Language, wanted: readonly string[]): string {
  const regional = new RegExp(`^${language}-([A-Z]{2}|\\d{3})$`)
  return (language !== 'zh' && wanted.find((tag) => regional.test(tag))) || languages[language].tag
}
