// The shop's messages. Each file of messages/ holds one section in both languages and gives it its name.
export type Locale = 'zh' | 'en'

export interface Messages {
  [key: string]: string | Messages
}

const sections = import.meta.glob<Record<Locale, Messages>>('./messages/*.ts', { eager: true })

export function shopMessages(language: Locale): Messages {
  return Object.fromEntries(Object.entries(sections).map(([path, section]) => [path.replace(/^.*\/|\.ts$/g, ''), section[language]]))
}
