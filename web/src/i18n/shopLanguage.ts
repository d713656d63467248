// The shop's language: chooses it, and downloads its catalog and the operator's rewordings.
// What the server said last is stored, so that a later visit starts at once, also offline.
import { computed, shallowRef, watch } from 'vue'
import { ApiError, networkProblem } from '@/api/problem'
import { useSettingsStore } from '@/stores/settings'
import { addTexts, chosenLocale, operatorMode, showLanguage } from '.'
import { baseKey, flatten, type Catalog, type Texts } from './catalog'
import { bestLanguage, isLanguage, languages, regionalTag, type Language } from './languages'
import { readStored, readStoredJson, writeStored } from './storage'

const catalogUrls = import.meta.glob<string>('../../../locales/*/shop.json', { eager: true, query: '?url', import: 'default' })
const choiceKey = 'chepiao.language'
const offerKey = 'chepiao.languageOffer'
// How long a first visit waits for the settings and rewordings before it shows the page without them.
const apiWaitMs = 2000

const storedOffer = readStoredJson(offerKey) as { languages?: unknown; mode?: string } | undefined
const offeredCodes = shallowRef(storedOffer?.languages)
const downloads = new Map<Language, Promise<void>>()
// Earlier releases had one choice for the shop and the consoles.
let choice = readStored(choiceKey) ?? chosenLocale() ?? ''

export const offeredLanguages = computed((): Language[] => (Array.isArray(offeredCodes.value) ? offeredCodes.value : Object.keys(languages)).filter(isLanguage))

const wantedLanguage = (): Language => bestLanguage([choice, ...navigator.languages], offeredLanguages.value)
const withTimeout = (request: Promise<unknown>): Promise<unknown> => Promise.race([request, new Promise((resolve) => setTimeout(resolve, apiWaitMs))])

async function fetchCatalog(language: Language): Promise<Texts> {
  const response = await fetch(catalogUrls[`../../../locales/${language}/shop.json`]!)
  if (!response.ok) throw new Error(response.statusText)
  return flatten((await response.json()) as Catalog)
}

function reword(catalog: Texts, rewordings: unknown): Texts {
  const texts = new Map(catalog)
  for (const [fullKey, text] of Object.entries(rewordings ?? {})) {
    const key = fullKey.slice('shop.'.length)
    const isKnown = catalog.has(baseKey(key)) || catalog.has(`${baseKey(key)}_other`)
    if (fullKey.startsWith('shop.') && isKnown && typeof text === 'string') texts.set(key, text)
  }
  return texts
}

async function download(language: Language): Promise<void> {
  const key = `chepiao.texts.${language}`
  const stored = readStoredJson(key)
  const catalog = await fetchCatalog(language)
  addTexts(language, reword(catalog, stored))
}

function load(language: Language): Promise<void> {
  const loaded = downloads.get(language) ?? download(language).catch(() => {
    downloads.delete(language)
    throw new ApiError(networkProblem)
  })
  downloads.set(language, loaded)
  return loaded
}

async function showWantedLanguage(): Promise<void> {
  const language = wantedLanguage()
  await load(language)
  // The settings, or another choice, may have arrived meanwhile.
  if (language !== wantedLanguage()) return showWantedLanguage()
  showLanguage(language, regionalTag(language, navigator.languages))
}

// If the catalog cannot be downloaded, it throws and the page keeps its language.
export async function chooseLanguage(language: Language): Promise<void> {
  choice = language
  await showWantedLanguage()
  writeStored(choiceKey, choice)
}

// Loads the settings and the likely language side by side. Resolves when the page can be shown.
export async function startShopLanguage(): Promise<void> {
  const store = useSettingsStore()
  operatorMode.value = storedOffer?.mode
  watch(() => store.settings, (settings) => {
    offeredCodes.value = (settings as { languages?: string[] }).languages ?? ['zh', 'en']
    writeStored(offerKey, JSON.stringify({ languages: offeredCodes.value, mode: operatorMode.value }))
    showWantedLanguage().catch(console.error)
  }, { flush: 'sync' })
  const settings = store.load()
  await Promise.allSettled([load(wantedLanguage()), storedOffer ?? withTimeout(settings)])
  await showWantedLanguage()
}
