import { computed, markRaw, shallowRef } from 'vue'
import { createI18n, type MessageContext } from 'vue-i18n'
import { baseKey, render, type Texts } from './catalog'
import { languages, languageTag, type Language } from './languages'
import { readStored, writeStored } from './storage'

// The languages of the consoles, and of operator data.
export type Locale = 'zh' | 'en'

interface Messages {
  [name: string]: string | ((context: MessageContext) => string) | Messages
}

const storageKey = 'chepiao.locale'

export const i18n = createI18n<[Record<string, string | object>], Language, false>({ legacy: false, locale: chosenLocale() ?? browserLocale(), fallbackLocale: false })

// The page's language. In a console it equals `locale`.
export const language = computed(() => i18n.global.locale.value)
// Which of Chinese and English suits the reader.
export const locale = computed((): Locale => (language.value === 'zh' ? 'zh' : 'en'))
// The BCP 47 tag for dates, numbers and lists.
export const formatTag = shallowRef<string>(languages[language.value].tag)
// The transport mode of texts that are given none. Undefined if the operator has several.
export const operatorMode = shallowRef<string>()
// There, only the tax authority's platform issues invoices, so ours are called receipts.
export const operatorInChina = shallowRef(false)

// Each text becomes a message function, so vue-i18n's own syntax (@, |, $, quotes) does not apply to it.
// Sections are replaced whole and are not reactive, since merging them and reading through proxies is slow.
export function addTexts(code: Language, texts: Texts): void {
  const messages: Messages = {}
  for (const key of new Set([...texts.keys()].map(baseKey))) {
    const path = key.split('.')
    const name = path.pop()!
    const section = path.reduce((parent, each) => (parent[each] ??= markRaw({})) as Messages, messages)
    section[name] = ({ values }) => render(texts, code, key, { ...values, mode: values['mode'] ?? operatorMode.value, inChina: operatorInChina.value }) ?? key
  }
  i18n.global.setLocaleMessage<Record<string, string | object>>(code, { ...i18n.global.getLocaleMessage(code), ...messages })
}

export function showLanguage(next: Language, tag: string = languages[next].tag): void {
  i18n.global.locale.value = next
  formatTag.value = tag
  document.documentElement.lang = languageTag(next)
}

// Sets and remembers the language of the consoles.
export function setLocale(next: Locale) {
  showLanguage(next)
  writeStored(storageKey, next)
}

// The browser's default is stored too, so only another value shows a choice.
export function chosenLocale(): Locale | undefined {
  const stored = readStored(storageKey)
  return (stored === 'zh' || stored === 'en') && stored !== browserLocale() ? stored : undefined
}

function browserLocale(): Locale {
  return navigator.language.toLowerCase().startsWith('zh') ? 'zh' : 'en'
}
