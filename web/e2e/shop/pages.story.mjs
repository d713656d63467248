// Every page that opens by its address: axe in light and dark, focus after navigation, no English on Chinese pages, and the script budget.
import assert from 'node:assert/strict'
import { gzipSync } from 'node:zlib'
import { visible } from '../browser.mjs'

const scriptBudgetBytes = 120_000
// Names that Chinese pages write in Latin letters, the devices of this story, and the demo's operator and accounts.
const allowedWords = /English|Deutsch|Français|Español|Demo Railway|chepiao|JSON|PDF|Chrome|Linux|demo-password|demo(@example\.\w+)?|staff/g

export default async function ({ open, step, t, language, device, server }) {
  const date = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10)
  const options = { colorScheme: device === 'phone' ? 'dark' : 'light' }
  const visitor = await open({ options })
  const customer = await open({ username: 'demo', options })
  const { page } = visitor

  await step('the search page stays within its script budget', async () => {
    const scripts = []
    const catalogs = []
    function collect(response) {
      if (response.request().resourceType() === 'script') scripts.push(response.url())
      else if (/\/assets\/.*\.json$/.test(response.url())) catalogs.push(response.url())
    }
    // From the server, since the browser drops the script of a worker that has ended.
    const download = async (url) => Buffer.from(await (await fetch(url)).arrayBuffer())
    const compressed = async (urls) => (await Promise.all(urls.map(download))).reduce((sum, body) => sum + gzipSync(body, { level: 9 }).length, 0)
    page.on('response', collect)
    // The program's own build, also when the other steps use a development server.
    await page.goto(`http://127.0.0.1:${server.program.port}/`, { waitUntil: 'networkidle' })
    await visible(page.getByRole('search').getByRole('combobox'))
    page.off('response', collect)
    const bytes = await compressed(scripts)
    console.log(`      ${scripts.length} scripts, ${bytes} bytes compressed; texts, ${await compressed(catalogs)} bytes`)
    assert(bytes > 0 && bytes <= scriptBudgetBytes)
    assert.equal(catalogs.length, 1, 'only the language in use is loaded')
  })

  await step('the focus moves to the heading of the next page', async () => {
    await visitor.goto('/')
    await page.getByRole('banner').getByRole('link', { name: t('account.signIn') }).press('Enter')
    await visible(page.locator('main h1:focus', { hasText: t('account.signIn') }))
  })

  await step('the chosen appearance overrides the system and survives a reload', async () => {
    const other = options.colorScheme === 'dark' ? 'light' : 'dark'
    await visible(page.locator(`html.${options.colorScheme}`))
    await visitor.field(t('common.theme.label')).selectOption(other)
    await page.reload()
    await visible(page.locator(`html.${other}`))
    await visitor.field(t('common.theme.label')).selectOption('auto')
  })

  const pages = [
    ...['/', `/journeys?from=VNP&to=AOH&date=${date}`, '/book', '/sign-in', '/recover', '/confirm-email', '/sign-in/provider', '/help', '/passes', '/nowhere'].map((path) => [visitor, path]),
    ...['/orders', '/watch', '/account', '/privacy', '/statement', '/sales/none'].map((path) => [customer, path]),
  ]
  for (const [person, path] of pages) {
    await step(`${path.split('?')[0]} passes axe`, async () => {
      await person.goto(path)
      await person.inspect(path.split('?')[0].slice(1).replaceAll('/', '-') || 'search')
      if (language !== 'zh') return
      const text = (await person.page.locator('body').innerText()).replace(allowedWords, '')
      assert.deepEqual(text.match(/[A-Za-z]{3,}/g) ?? [], [], 'English on a Chinese page')
    })
  }
}
