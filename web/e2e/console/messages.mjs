// The application's own messages, so that a story finds controls by their text in any language.
import { existsSync, readdirSync, readFileSync } from 'node:fs'

const source = new URL('../../src/', import.meta.url)
const load = (path) => import(new URL(path, source))

async function messagesOf(application, language) {
  const messages = { ui: (await load(`${application}/i18n/${language}.ts`)).default }
  for (const name of readdirSync(new URL(`${application}/modules`, source))) {
    const path = `${application}/modules/${name}/${language}.ts`
    if (existsSync(new URL(path, source))) messages[name] = (await load(path)).default
  }
  return messages
}

const { commonMode, flatten, render } = await load('i18n/catalog.ts')
const shopCatalog = (language) => JSON.parse(readFileSync(new URL(`../../locales/${language}/shop.json`, source), 'utf8'))

export const { languages } = await load('i18n/languages.ts')
export const shopSections = Object.keys(shopCatalog('en'))

// Returns t(key, values). Of a console's message with plural forms it takes the last, or the first for a count of 1.
// The shop's texts follow `values.mode`, or else the modes and the country that t.followModes(url) last read from the server.
export async function translator(language) {
  const locale = language === 'zh' ? 'zh' : 'en'
  const texts = flatten(shopCatalog(language))
  const messages = { c: await messagesOf('console', locale), a: await messagesOf('agency', locale), w: (await load(`watch/i18n/${locale}.ts`)).default }
  let mode = 'rail'
  let inChina = true
  const t = (key, values = {}) => {
    const text = render(texts, language, key, { mode, inChina, ...values })
    if (text !== undefined) return text
    const message = key.split('.').reduce((node, name) => node?.[name], messages)
    if (typeof message !== 'string') throw new Error(`there is no message ${key}`)
    if (message.startsWith('@:')) return t(message.slice(2), values)
    const form = message.split(' | ').at((values.count ?? values.n) === 1 ? 0 : -1)
    return form.replace(/\{'([^']*)'\}|\{(\w+)\}/g, (_, literal, name) => literal ?? values[name] ?? '')
  }
  t.followModes = async (url) => {
    // Some stories open pages while their server is stopped.
    const settings = await fetch(`${url}/api/v1/settings`).then((response) => response.json()).catch(() => undefined)
    if (settings?.modes) mode = commonMode(settings.modes)
    if (settings) inChina = settings.country === 'CN'
  }
  return t
}
