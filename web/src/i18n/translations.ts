// The operator's translations of its own texts, by their source: the English text, or else the only one.
import { shallowReactive } from 'vue'
import { language } from '.'
import type { Language } from './languages'

const tables = shallowReactive(new Map<Language, Record<string, unknown>>())

export function addTranslations(code: Language, table: object): void {
  tables.set(code, table as Record<string, unknown>)
}

export function translationOf(source: string, reader: Language = language.value): string | undefined {
  const text = tables.get(reader)?.[source]
  return typeof text === 'string' ? text : undefined
}

// For a text with one version, such as the operator's name.
export const translated = (source = ''): string => translationOf(source) ?? source
