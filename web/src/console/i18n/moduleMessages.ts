import type { Locale } from '@/i18n'

// The messages of modules by module name, from their NAME/en.ts and NAME/zh.ts files.
export function moduleMessages(files: Record<string, { default: object }>, language: Locale): Record<string, object> {
  const messages: Record<string, object> = {}
  for (const [path, texts] of Object.entries(files)) {
    const [name = '', file] = path.split('/').slice(-2)
    if (file === `${language}.ts`) messages[name] = texts.default
  }
  return messages
}
