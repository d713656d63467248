// An operator sets the shop's name, colour, logo and pages in the console, and passengers see them.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fetchWithRetry } from '../../../test/drill/retry-overloaded.mjs'
import { fitWidth, visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'

const name = 'Northern Highlands & Islands Railway <Ltd>'
const svg = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><script>alert(1)</script><path d="M4 34 16 8l7 14 4-7 9 19z" fill="#003082"/></svg>'
const html = '<img src=x onerror=alert(1)>'
const luggage = `# What you can bring\nTwo **bags**. ${html} [Click](javascript:alert(1))\n\n- [Terms](/terms)\n\n| Item | Fee |\n|---|---|\n| Bicycle | Free |`
const icon = readFileSync(new URL('../../public/icons/icon_192.png', import.meta.url)).toString('base64')

// The headless shell does not check whether a page can be installed.
export const browser = { program: 'chromium' }

export default async function ({ open, step, t, server, language }) {
  const staff = await open({ username: 'staff' })
  const passenger = await open()
  const { page } = passenger
  const a = (key, values) => t(`c.shop.appearance.${key}`, values)
  const p = (key) => t(`c.shop.pages.${key}`)
  const publish = () => staff.button(t('c.shop.publish')).click()
  const footerLink = (key) => page.locator('footer').getByRole('link', { name: t(key) })
  const headerColor = () => page.locator('header').evaluate((header) => getComputedStyle(header).backgroundColor)

  const { session } = await signInToApi(server.url, 'staff')
  async function change(method, path, body, etag) {
    const headers = { authorization: `Bearer ${session.token}`, 'content-type': 'application/json', ...(etag && { 'if-match': etag }) }
    const response = await fetchWithRetry(`${server.url}/api/v1/admin/shop${path}`, { method, headers, body: JSON.stringify(body) })
    return { status: response.status, ...(await response.json()) }
  }

  const devtools = await passenger.context.newCDPSession(page)
  // Besides the private window of the test.
  async function installErrors() {
    const { installabilityErrors } = await devtools.send('Page.getInstallabilityErrors')
    return installabilityErrors.map(({ errorId }) => errorId).filter((id) => id !== 'in-incognito')
  }

  async function installableManifest() {
    const { errors, data } = await devtools.send('Page.getAppManifest')
    assert.deepEqual([...errors, ...(await installErrors())], [])
    const manifest = JSON.parse(data)
    for (const { src, sizes } of manifest.icons) {
      const size = await page.evaluate((url) => fetch(url).then((file) => file.blob()).then(createImageBitmap).then(({ width, height }) => `${width}x${height}`), src)
      assert.equal(size, sizes)
    }
    return manifest
  }

  await step('a new shop is installable, and links to no pages', async () => {
    await passenger.goto('/healthz')
    assert.notDeepEqual(await installErrors(), [], 'this browser does not check pages')
    await passenger.goto('/terms')
    await visible(page.getByRole('heading', { name: t('notFound.heading') }))
    await visible(page.locator('header').getByText('Demo Railway'))
    assert.equal(await page.locator('footer').getByRole('link').count(), 1)
    assert.match((await installableManifest()).name, /Demo Railway/)
  })

  await step('the API refuses bad images, bad pages and lost updates', async () => {
    const refusals = [
      [{ color: 'red' }, 'color'],
      [{ color: '#123', images: { logo: btoa(svg) } }, 'images.logo'],
      [{ images: { logo: 'not base64!' } }, 'images.logo'],
      [{ images: { logo: Buffer.concat([Buffer.from(icon, 'base64'), Buffer.alloc(180_000)]).toString('base64') } }, 'images.logo'],
      [{ images: { icon_512: icon } }, 'images.icon_512'],
    ]
    for (const [body, field] of refusals) assert.equal((await change('PATCH', '/appearance', body, '*')).field, field)
    assert.equal((await change('PATCH', '/appearance', { color: '#123' })).status, 428)
    assert.equal((await change('PATCH', '/appearance', { color: '#123' }, '"old"')).status, 412)
    assert.equal((await change('PUT', '/pages/No%20Good', { title: { en: 'A' }, text: { en: 'B' } })).field, 'slug')
    assert.equal((await change('PUT', '/pages/untitled', { title: { zh: '甲' }, text: { en: 'B' } })).field, 'title.en')
    const { appearance, pages } = await staff.api('GET', '/shop')
    assert.deepEqual([appearance.color, appearance.images, pages], [null, {}, []])
  })

  await step('the operator sets name, colour and logo while a colleague changes the colour', async () => {
    await staff.page.goto(`${server.url}/console/shop/appearance`)
    const upload = (file, mimeType, text) => staff.page.locator('input[type=file]').setInputFiles({ name: file, mimeType, buffer: Buffer.from(text) })
    await upload('logo.png', 'image/png', '<html>no picture</html>')
    await visible(staff.page.getByText(a('logoError.notAnImage')))
    await upload('logo.svg', 'image/svg+xml', svg)
    await staff.field(a('name')).fill(name)
    await staff.field(a('color')).fill('yellow')
    await publish()
    await visible(staff.page.getByText(a('colorInvalid')))
    await staff.field(a('color')).fill('ＦＣ０')
    await visible(staff.page.locator('[data-preview=light][style*="#ffcc00"]'))
    await staff.page.evaluate(() => scrollTo(0, 0))
    await staff.inspect('appearance')
    await change('PATCH', '/appearance', { color: '#0b5cad' }, '*')
    await publish()
    await visible(staff.page.getByText(a('outdated')))
    await publish()
    await visible(staff.page.getByText(a('saved')))
  })

  await step('the operator writes the terms and a help page', async () => {
    const field = (key, of) => staff.field(p(key), staff.page.locator(`[data-language=${of}]`))
    await staff.page.goto(`${server.url}/console/shop/pages`)
    await staff.page.getByRole('link', { name: t('help.terms') }).click()
    await field('text', 'zh').fill('车票仅限本人使用。')
    await field('text', 'en').fill('Tickets are not transferable.')
    await change('PUT', '/pages/terms', { title: { en: 'Terms' }, text: { en: 'By a colleague.' } })
    await publish()
    await visible(staff.page.getByText(p('outdated')))
    await publish()

    await staff.page.getByRole('link', { name: p('add') }).click()
    await staff.field(p('slug')).fill('Hand Luggage')
    await field('text', 'en').fill(luggage)
    await publish()
    await visible(staff.page.getByText(p('titleRequired')))
    await field('pageTitle', 'en').fill('Luggage')
    await staff.page.evaluate(() => scrollTo(0, 0))
    await staff.inspect('editor')
    await publish()
    await visible(staff.page.getByRole('link', { name: 'Luggage' }))
    await staff.inspect('pages')
  })

  await step('after a crash, passengers see all of it, and HTML stays text', async () => {
    await server.program.kill()
    await server.program.start()
    await passenger.goto('/')
    await footerLink('help.heading').click()
    assert.equal(await footerLink('help.privacy-notice').count(), 0)
    await visible(page.getByRole('link', { name: 'Luggage' }))
    await passenger.inspect('help')
    await page.getByRole('link', { name: 'Luggage' }).click()
    await visible(page.getByText(`${html} [Click](javascript:alert(1))`))
    assert.equal(await page.locator('article').locator('a, img').count(), 1)
    assert.equal(await page.getByText(t('help.otherLanguage')).count(), language === 'zh' ? 1 : 0)
    assert.equal(await page.title(), `Luggage · ${name}`)
    assert.equal(await headerColor(), 'rgb(255, 204, 0)')
    await page.locator('header img').evaluate((logo) => logo.decode())
    await passenger.inspect('light')
    const manifest = await installableManifest()
    assert.deepEqual([manifest.name, manifest.theme_color], [name, '#ffcc00'])
    assert(manifest.icons.every(({ src }) => src.startsWith('/api/v1/shop/images/')))
  })

  await step('the registration form links to the terms', async () => {
    await passenger.goto('/sign-in')
    await passenger.button(t('account.newHere')).click()
    await visible(page.locator('main form a[href="/terms"][target=_blank]'))
    await passenger.inspect('registration')
  })

  await step('dark mode and a narrow phone keep the header readable', async () => {
    await page.emulateMedia({ colorScheme: 'dark' })
    await footerLink('help.terms').click()
    await visible(page.getByText(language === 'zh' ? '车票仅限本人使用。' : 'Tickets are not transferable.'))
    assert.notEqual(await headerColor(), 'rgb(255, 204, 0)')
    await passenger.inspect('dark')
    await page.setViewportSize({ width: 320, height: 600 })
    await passenger.picture('narrow')
    await fitWidth(page)
  })

  await step('caches revalidate by ETag', async () => {
    for (const path of ['/api/v1/shop', '/theme.css', '/api/v1/shop/images/logo', '/api/v1/shop/pages/terms', '/manifest.webmanifest']) {
      const etag = (await fetchWithRetry(server.url + path)).headers.get('etag')
      assert.equal((await fetchWithRetry(server.url + path, { headers: { 'if-none-match': etag } })).status, 304, path)
    }
  })

  await step('the operator deletes the help page and goes back to the defaults', async () => {
    await staff.page.getByRole('link', { name: 'Luggage' }).click()
    await staff.button(p('delete')).click()
    await staff.button(t('c.ui.delete')).click()
    await visible(staff.page.getByText(p('deleted')))
    await staff.page.goto(`${server.url}/console/shop/appearance`)
    await staff.field(a('color')).fill('')
    await staff.button(a('removeLogo')).click()
    await publish()
    await visible(staff.page.getByText(a('saved')))
    await server.program.kill()
    await server.program.start()
    const { appearance, pages } = await staff.api('GET', '/shop')
    assert.deepEqual([appearance.color, appearance.images, pages.map(({ slug }) => slug)], [null, {}, ['terms']])
  })
}
