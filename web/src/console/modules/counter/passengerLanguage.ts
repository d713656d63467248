import { computed, ref } from 'vue'
import { locale } from '@/i18n'
import type { Language } from '@/i18n/languages'
import { offeredLanguages } from '../wording/offeredLanguages'

const chosen = ref<Language>()

// The clerk's own language says most, unless the operator's default is one that the console lacks.
function usualLanguage(): Language {
  const offered = offeredLanguages()
  return ['zh', 'en'].includes(offered[0]) && offered.includes(locale.value) ? locale.value : offered[0]
}

// The language of the counter's tickets, receipts and emails.
export const passengerLanguage = computed({ get: () => chosen.value ?? usualLanguage(), set: (language) => (chosen.value = language) })
