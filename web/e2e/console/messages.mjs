// The application's own messages, so that a story finds controls by their text in either language.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { transformWithEsbuild } from 'vite'

const source = new URL('../../src/', import.meta.url)

async function load(path) {
  const { code } = await transformWithEsbuild(readFileSync(new URL(path, source), 'utf8'), path, { tsconfigRaw: '{}', sourcemap: false })
  return import(`data:text/javascript,${encodeURIComponent(code)}`)
}

async function messagesOf(application, language) {
  const messages = { ui: (await load(`${application}/i18n/${language}.ts`)).default }
  for (const name of readdirSync(new URL(`${application}/modules`, source))) {
    const path = `${application}/modules/${name}/${language}.ts`
    if (existsSync(new URL(path, source))) messages[name] = (await load(path)).default
  }
  return messages
}

export const shopSections = readdirSync(new URL('i18n/messages', source)).map((file) => file.replace(/\.ts$/, ''))

async function shopMessages(language) {
  const sections = await Promise.all(shopSections.map(async (name) => [name, (await load(`i18n/messages/${name}.ts`))[language]]))
  return { ...Object.fromEntries(sections), product: (await load('i18n/productMessages.ts'))[language] }
}

// Returns t(key, values). Of a message with plural forms it takes the last, or the first for a count of 1.
export async function translator(language) {
  const messages = { ...(await shopMessages(language)), c: await messagesOf('console', language), a: await messagesOf('agency', language), w: (await load(`watch/i18n/${language}.ts`)).default }
  return (key, values = {}) => {
    const message = key.split('.').reduce((node, name) => node?.[name], messages)
    if (typeof message !== 'string') throw new Error(`there is no message ${key}`)
    const form = message.split(' | ').at((values.count ?? values.n) === 1 ? 0 : -1)
    return form.replace(/\{'([^']*)'\}|\{(\w+)\}/g, (_, literal, name) => literal ?? values[name] ?? '')
  }
}
