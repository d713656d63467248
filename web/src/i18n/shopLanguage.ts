// The shop's language: the passenger's choice, or else the browser's best match among the operator's languages.
// What the server said last is stored, so that a later visit starts at once, also offline.
import { computed, shallowRef, watch } from 'vue'
import { useSettingsStore } from '@/stores/settings'
import { chosenLocale, operatorMode, showLanguage } from '.'
import { loadLanguage, withTimeout } from './catalogLoader'
import { bestLanguage, isLanguage, languages, regionalTag, type Language } from './languages'
import { readStored, readStoredJson, writeStored } from './storage'

const choiceKey = 'chepiao.language'
const offerKey = 'chepiao.languageOffer'

const storedOffer = readStoredJson(offerKey) as { languages?: unknown; mode?: string } | undefined
const offeredCodes = shallowRef(storedOffer?.languages)
// Earlier releases had one choice for the shop and the consoles.
let choice = readStored(choiceKey) ?? chosenLocale() ?? ''

export const offeredLanguages = computed((): Language[] => (Array.isArray(offeredCodes.value) ? offeredCodes.value : Object.keys(languages)).filter(isLanguage))

const wantedLanguage = (): Language => bestLanguage([choice, ...navigator.languages], offeredLanguages.value)

async function showWantedLanguage(): Promise<void> {
  const language = wantedLanguage()
  await loadLanguage(language)
  // The settings, or another choice, may have arrived meanwhile.
  if (language !== wantedLanguage()) return showWantedLanguage()
  showLanguage(language, regionalTag(language, navigator.languages))
}

// If the catalog cannot be downloaded, it throws and the page keeps its language.
export async function chooseLanguage(language: Language): Promise<void> {
  const before = choice
  choice = language
  await showWantedLanguage().catch((error: unknown) => {
    if (choice === language) choice = before
    throw error
  })
  writeStored(choiceKey, choice)
}

// Loads the settings and the likely language side by side. Resolves when the page can be shown.
export async function startShopLanguage(): Promise<void> {
  const store = useSettingsStore()
  operatorMode.value = storedOffer?.mode
  watch(() => store.settings, (settings) => {
    offeredCodes.value = settings?.languages ?? ['zh', 'en']
    writeStored(offerKey, JSON.stringify({ languages: offeredCodes.value, mode: operatorMode.value }))
    showWantedLanguage().catch(console.error)
  }, { flush: 'sync' })
  const settings = store.load()
  await Promise.allSettled([loadLanguage(wantedLanguage()), storedOffer ?? withTimeout(settings)])
  await showWantedLanguage()
}
