import { i18n } from '@/i18n'
import { addBundledTexts } from '@/i18n/bundledTexts'
import en from './en'
import zh from './zh'

export const watchMessages = { en, zh }

// They go under `w`, beside the shop's messages, which shared components use.
export function addWatchMessages(): void {
  addBundledTexts()
  for (const language of ['en', 'zh'] as const) i18n.global.mergeLocaleMessage<Record<string, object>>(language, { w: watchMessages[language] })
}
