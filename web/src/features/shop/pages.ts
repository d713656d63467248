// Addresses and languages of the pages that the operator writes.
import { language, locale, type Locale } from '@/i18n'
import type { Language } from '@/i18n/languages'
import { translationOf } from '@/i18n/translations'
import type { ShopText } from './api'

// All other slugs are help pages.
export const legalSlugs = ['terms', 'privacy-notice'] as const
export type LegalSlug = (typeof legalSlugs)[number]

export const isLegal = (slug: string): slug is LegalSlug => legalSlugs.some((each) => each === slug)
export const pathOf = (slug: string): string => (isLegal(slug) ? `/${slug}` : `/help/${slug}`)

// The reader's language, or the other one if the text is missing in it.
export function languageOf(text: ShopText): Locale {
  const other = locale.value === 'zh' ? 'en' : 'zh'
  return text[locale.value] ? locale.value : other
}

// What the reader gets of a title or a page, and its language. A page's translation comes with the page.
export function readableText(text: ShopText, translation = translationOf(text.en || text.zh)): { text: string; language: Language } {
  return translation ? { text: translation, language: language.value } : { text: text[languageOf(text)], language: languageOf(text) }
}
