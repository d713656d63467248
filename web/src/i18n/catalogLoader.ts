// Downloads the catalogs of one language with the operator's rewordings and translations, which are stored for later and offline visits.
import { get } from '@/api/client'
import { fetchInTime } from '@/api/deadline'
import { ApiError, networkProblem } from '@/api/problem'
import { addTexts } from '.'
import { baseKey, flatten, type Catalog, type Texts } from './catalog'
import type { Language } from './languages'
import { addServerTexts, type ServerPart } from './serverTexts'
import { readStored, readStoredJson, writeStored } from './storage'
import { addTranslations } from './translations'

type Part = 'shop' | ServerPart

const urls = import.meta.glob<string>('../../../locales/*/{shop,names,errors}.json', { eager: true, query: '?url', import: 'default' })
const apiWaitMs = 2000

// A first visit waits this long for the settings and the rewordings, and then shows the page without them.
export const withTimeout = (request: Promise<unknown>): Promise<unknown> => Promise.race([request, new Promise((resolve) => setTimeout(resolve, apiWaitMs))])

// Runs `download` once for each key, and again after a failure.
function once<Key, Result>(download: (key: Key) => Promise<Result>): (key: Key) => Promise<Result> {
  const started = new Map<Key, Promise<Result>>()
  return (key) => {
    const result = started.get(key) ?? download(key).catch(() => {
      started.delete(key)
      throw new ApiError(networkProblem)
    })
    started.set(key, result)
    return result
  }
}

const fetchCatalog = once(async (name: `${Language}/${Part}`): Promise<Texts> => {
  const response = await fetchInTime(urls[`../../../locales/${name}.json`]!)
  if (!response.ok) throw new Error(response.statusText)
  return flatten((await response.json()) as Catalog)
})

// Stored rewordings may be for the keys of another release.
function reword(catalog: Texts, part: Part, rewordings: object): Texts {
  const texts = new Map(catalog)
  for (const [fullKey, text] of Object.entries(rewordings)) {
    const key = fullKey.slice(part.length + 1)
    const isKnown = [key, baseKey(key), `${baseKey(key)}_other`].some((each) => catalog.has(each))
    if (fullKey.startsWith(`${part}.`) && isKnown && typeof text === 'string') texts.set(key, text)
  }
  return texts
}

// Resolves when a page can be shown in the language.
export const loadLanguage = once(async (language: Language): Promise<void> => {
  const storageKey = `chepiao.texts.${language}`
  const serverLanguage = language === 'zh' ? 'zh' : 'en'
  const stored = readStoredJson(storageKey) as object | undefined
  let rewordings = stored ?? {}
  const translationsKey = `chepiao.translations.${language}`
  addTranslations(language, readStoredJson(translationsKey) ?? {})

  async function applyServerPart(part: ServerPart): Promise<void> {
    if (language === serverLanguage && !Object.keys({ ...stored, ...rewordings }).some((key) => key.startsWith(`${part}.`))) return
    const [originals, texts] = await Promise.all([fetchCatalog(`${serverLanguage}/${part}`), fetchCatalog(`${language}/${part}`)])
    addServerTexts(language, part, originals, reword(texts, part, rewordings))
  }

  // Without the names or refusals, the server's own texts show.
  async function apply(): Promise<void> {
    const [shop] = await Promise.all([fetchCatalog(`${language}/shop`), applyServerPart('names').catch(() => undefined)])
    addTexts(language, reword(shop, 'shop', rewordings))
    // The first page does not wait for refusals.
    applyServerPart('errors').catch(() => undefined)
  }

  async function refresh(): Promise<void> {
    const { texts, translations = {} } = await get('/texts/{language}', { path: { language }, anonymous: true })
    // The same table again would render the whole page anew.
    const table = JSON.stringify(translations)
    if (table !== (readStored(translationsKey) ?? '{}')) {
      addTranslations(language, translations)
      writeStored(translationsKey, table)
    }
    writeStored(storageKey, JSON.stringify(texts))
    if (JSON.stringify(texts) === JSON.stringify(rewordings)) return
    rewordings = texts
    await apply()
  }

  const refreshed = refresh().catch(() => undefined)
  await Promise.all([apply(), stored ?? withTimeout(refreshed)])
})
