// Names and refusals, which the server sends in Chinese and English, in the page's language.
import { shallowReactive } from 'vue'
import { language, locale } from '.'
import type { Texts } from './catalog'
import type { Language } from './languages'
import { translationOf } from './translations'

export type ServerPart = 'names' | 'errors'

const parts = shallowReactive(new Map<`${Language} ${ServerPart}`, { byKey: Texts; byOriginal: Map<string, string | undefined> }>())

// `originals` is the part as the server words it. Responses carry no keys, so a text is recognised by its wording.
export function addServerTexts(code: Language, part: ServerPart, originals: Texts, texts: Texts): void {
  parts.set(`${code} ${part}`, { byKey: texts, byOriginal: new Map([...originals].reverse().map(([key, original]) => [original, texts.get(key)])) })
}

// The name of a class, product or passenger type. Unless it is built in or the operator has translated it, it is English outside Chinese pages.
export function nameOf({ name, name_en }: { name: string; name_en: string }): string {
  const original = (locale.value === 'en' && name_en) || name || name_en
  return translationOf(name_en || name) ?? parts.get(`${language.value} names`)?.byOriginal.get(original) ?? original
}

// A text that no catalog has is more specific than that of its code, so it is kept for those who can read it.
export function reasonText(text: { zh: string; en: string }, code = ''): string {
  const errors = parts.get(`${language.value} errors`)
  const original = text[locale.value]
  return errors?.byOriginal.get(original) ?? (language.value === locale.value ? undefined : errors?.byKey.get(code)) ?? original
}
