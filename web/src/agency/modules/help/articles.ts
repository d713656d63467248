// The help's articles. They are plain data rather than messages: they are long, and full of characters that vue-i18n reserves.
import type { SampleName } from './samples'

export const topics = ['guide', 'faq', 'signing', 'terminal', 'errors', 'host'] as const
export type Topic = (typeof topics)[number]

// Text between backticks is shown as code.
export interface Article {
  title: string
  paragraphs?: string[]
  steps?: string[]
  table?: { head: string[]; rows: string[][] }
  samples?: SampleName[]
  // The console page that it is about.
  page?: string
}

export type Articles = Record<Topic, Article[]>

const folded = (text: string): string => text.normalize('NFKC').toLowerCase().replaceAll('`', '')

// The articles that have all words of the query. A table keeps only its matching rows, if it has any.
export function search(articles: Article[], query: string): Article[] {
  const words = folded(query).split(/[\s,、?。]+/).filter(Boolean)
  const matches = (texts: string[]): boolean => words.every((word) => texts.some((text) => folded(text).includes(word)))
  return articles.flatMap((article) => {
    const { title, paragraphs = [], steps = [], table } = article
    const rows = table?.rows.filter(matches) ?? []
    if (matches([title, ...paragraphs, ...steps])) return [article]
    return table && rows.length ? [{ ...article, table: { ...table, rows } }] : []
  })
}
