import { i18n, type Locale } from '@/i18n'
import { addBundledTexts } from '@/i18n/bundledTexts'
import en from './en'
import { moduleMessages } from './moduleMessages'
import zh from './zh'

const ofModules = import.meta.glob<{ default: object }>('../modules/*/{en,zh}.ts', { eager: true })

// The shell's messages as `ui`, and those of each module under its name.
export function consoleMessages(language: Locale): Record<string, object> {
  return { ui: { en, zh }[language], ...moduleMessages(ofModules, language) }
}

// They go under `c`, beside the shop's messages, which shared components use.
export function addConsoleMessages() {
  addBundledTexts()
  for (const language of ['en', 'zh'] as const) i18n.global.mergeLocaleMessage<Record<string, object>>(language, { c: consoleMessages(language) })
}
