import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, expect, it, vi } from 'vitest'
import type { Catalog } from './catalog'

const catalogs = import.meta.glob<Catalog>('../../../locales/*/{shop,names,errors}.json', { eager: true, import: 'default' })
const catalog = (name: string): Catalog => catalogs[`../../../locales/${name}.json`]!

interface Visit {
  browser?: string[]
  languages?: string[]
  modes?: string[]
  texts?: Record<string, string>
  translations?: Record<string, string>
  failing?: RegExp
}

// Loads the modules anew, as a page does.
async function visit({ browser = ['de'], languages = ['en', 'zh', 'de', 'fr', 'es'], modes = ['bus'], texts = {}, translations, failing }: Visit = {}) {
  const requested: string[] = []
  vi.resetModules()
  setActivePinia(createPinia())
  vi.stubGlobal('navigator', { language: browser[0], languages: browser })
  vi.stubGlobal('fetch', async (url: string) => {
    const name = /locales\/(.*)\.json/.exec(url)?.[1]
    if (name) requested.push(name)
    const body = name ? catalog(name) : url.endsWith('/settings') ? { languages, modes } : { texts, translations }
    return failing?.test(url) ? new Response('{}', { status: 502 }) : new Response(JSON.stringify(body))
  })
  const shop = { ...(await import('.')), ...(await import('./shopLanguage')), ...(await import('./serverTexts')), ...(await import('./format')), ...(await import('./placeName')) }
  await shop.startShopLanguage()
  return { ...shop, t: shop.i18n.global.t, requested }
}

afterEach(async () => {
  await flushPromises()
  localStorage.clear()
  vi.unstubAllGlobals()
})

it.each([
  [['it', 'fr-CA', 'de'], ['en', 'de', 'fr'], 'fr'],
  [['fr'], ['de', 'en'], 'de'],
  [['zh-TW'], ['en', 'zh'], 'zh-CN'],
])('gives a browser with %j, of %j, %s', async (browser, languages, tag) => {
  await visit({ browser, languages })
  expect(document.documentElement.lang).toBe(tag)
})

it('downloads the shop texts of one language', async () => {
  expect((await visit()).requested.filter((name) => name.endsWith('/shop'))).toEqual(['de/shop'])
  expect((await visit({ browser: ['en'] })).requested).toEqual(['en/shop'])
})

it.each([['zh', 'zh'], ['en', 'de']])('takes a stored %s of an earlier release as a choice unless it was the default', async (stored, shown) => {
  localStorage.setItem('chepiao.locale', stored)
  expect((await visit()).language.value).toBe(shown)
})

it('remembers a choice while it is offered, and leaves the consoles theirs', async () => {
  localStorage.setItem('chepiao.locale', 'zh')
  await (await visit()).chooseLanguage('es')
  expect(localStorage.getItem('chepiao.locale')).toBe('zh')
  expect((await visit()).language.value).toBe('es')
  const { language } = await visit({ languages: ['en', 'de'] })
  await flushPromises()
  expect(language.value).toBe('de')
})

it('keeps its language if another cannot be downloaded', async () => {
  const { chooseLanguage, t } = await visit({ failing: /fr\/shop/ })
  await expect(chooseLanguage('fr')).rejects.toThrow('network_failure')
  expect(t('search.from')).toBe('Von')
})

it('shows rewordings as typed, also without the API, until they are taken back', async () => {
  const typed = `<b>@:app.name</b> | $& {'x'} "it's" `
  const texts = { 'shop.order.pay': `${typed}{amount}`, 'shop.order': 'unknown key' }
  expect((await visit({ texts })).t('order.pay', { amount: '$1 {amount}' })).toBe(`${typed}$1 {amount}`)
  const offline = await visit({ failing: /\/api\// })
  expect([offline.t('order.pay', { amount: 5 }), offline.t('search.submit')]).toEqual([`${typed}5`, 'Busse suchen'])
  const { t } = await visit()
  await flushPromises()
  expect(t('order.pay', { amount: 5 })).toBe('5 bezahlen')
})

it.each([
  ['de', ['0 Kinder', '1 Kind', '1000000 Kinder']],
  ['fr', ['0 enfant', '1 enfant', '1000000 enfants']],
])('follows the plural rules of %s', async (code, expected) => {
  const { t } = await visit({ browser: [code] })
  expect([0, 1, 1_000_000].map((count) => t('party.childCount', { count }))).toEqual(expected)
})

it('is neutral for mixed modes, except about a leg', async () => {
  const { t } = await visit({ modes: ['rail', 'bus'] })
  expect([undefined, 'rail', 'ferry'].map((mode) => t('journey.platform', { platform: 2, mode }))).toEqual(['Steig 2', 'Gleis 2', 'Anleger 2'])
  expect(['rail', 'bus'].map((mode) => t('journey.count', { count: 2, mode }))).toEqual(['2 Züge', '2 Fahrten'])
})

it.each([
  ['de', ['1.234,50\u00a0€', '4. Jan.', 0]],
  ['en-US', ['€1,234.50', 'Jan 4', 1]],
])('writes money, days and weeks as in %s', async (tag, expected) => {
  const { money, dayText, weekColumn } = await visit({ browser: [tag] })
  expect([money({ amount: 123_450, currency: 'EUR' }), dayText('2027-01-04'), weekColumn('2027-01-04')]).toEqual(expected)
})

it('translates built-in names, and shows a German no Chinese ones', async () => {
  const { nameOf, placeName } = await visit()
  expect([{ name: '儿童', name_en: 'Child' }, { name: '滑雪板', name_en: 'Skis' }].map(nameOf)).toEqual(['Kind', 'Skis'])
  expect([{ name: 'München', name_en: 'Munich' }, { name: '慕尼黑', name_en: 'Munich' }].map(placeName)).toEqual(['München', 'Munich'])
})

it('shows the operator’s translations, also without the API, until they are taken back', async () => {
  const translations = { Munich: 'München', Skis: 'Skier', 滑雪板: 'Snowboard' }
  const names = ({ nameOf, placeName }: Awaited<ReturnType<typeof visit>>) => [
    placeName({ name: '慕尼黑', name_en: 'Munich' }),
    ...[{ name: '双板', name_en: 'Skis' }, { name: '滑雪板', name_en: '' }, { name: '', name_en: 'constructor' }].map(nameOf),
  ]
  const german = ['München', 'Skier', 'Snowboard', 'constructor']
  expect(names(await visit({ translations }))).toEqual(german)
  expect(names(await visit({ failing: /\/api\// }))).toEqual(german)
  const later = await visit()
  await flushPromises()
  expect(names(later)).toEqual(['Munich', 'Skis', '滑雪板', 'constructor'])
})

it('translates a refusal by its text or its code, and rewords it', async () => {
  const known = { zh: '', en: catalog('en/errors')['sold_out'] as string }
  const specific = { zh: '', en: 'Only on Sundays' }
  const german = await visit()
  await flushPromises()
  expect([german.reasonText(known), german.reasonText(specific, 'sold_out')]).toEqual(Array(2).fill(catalog('de/errors')['sold_out']))
  const english = await visit({ browser: ['en'], texts: { 'errors.sold_out': 'Full up' } })
  await flushPromises()
  expect([english.reasonText(known), english.reasonText(specific, 'sold_out')]).toEqual(['Full up', specific.en])
})
