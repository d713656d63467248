// A developer searches the API reference and tries a request, with and without the console's session.
import assert from 'node:assert/strict'
import { fitWidth } from '../browser.mjs'
import { demoPassword } from './harness.mjs'

export const variants = ['en-desktop']

export default async function ({ open, step, server }) {
  const { page, context, api, inspect } = await open({ username: 'staff' })
  const origins = new Set()
  context.on('request', (request) => /^(data|blob):/.test(request.url()) || origins.add(new URL(request.url()).origin))
  // Not by role: that would examine every element of the long plain page while the scripts start.
  const search = page.locator('#search')
  const operations = page.locator('.opblock')

  async function execute() {
    const [response] = await Promise.all([page.waitForResponse('**/api/v1/admin/catalog/settings'), page.getByRole('button', { name: 'Execute' }).click()])
    await page.locator('.live-responses-table .response-col_status').getByText(String(response.status())).waitFor()
    return response.status()
  }

  await step('finds operations by words, in their group', async () => {
    await page.goto(`${server.url}/api`)
    await search.fill('ＧＥＴ  Bounds settings')
    await page.waitForFunction(() => document.querySelectorAll('.opblock').length === 1)
    assert.match(await operations.innerText(), /catalog.*settings/s)
    assert.match(await page.locator('.opblock-tag').innerText(), /^staff: catalog/)
  })

  await step('tries a request with the session, which is not shown', async () => {
    await operations.locator('.opblock-summary-control').click()
    assert.equal(await execute(), 200)
    await page.locator('.live-responses-table').getByText('"hold-seconds"').waitFor()
    assert(!(await page.locator('body').innerText()).includes('Bearer '))
    await inspect('tried')
    await page.setViewportSize({ width: 390, height: 844 })
    await fitWidth(page)
  })

  await step('renews an expired token', async () => {
    const { refresh_token: refreshToken } = await api('POST', '/sessions', { username: 'staff', password: demoPassword, renewable: true })
    const expired = JSON.stringify({ username: 'staff', token: 'expired', refreshToken, expiresAt: '2020-01-01T00:00:00Z' })
    await page.evaluate((value) => localStorage.setItem('chepiao.session', value), expired)
    assert.equal(await execute(), 200)
  })

  await step('tries it without the session', async () => {
    await page.getByLabel('Send requests as staff').uncheck()
    assert.equal(await execute(), 401)
  })

  await step('sent no request to another origin', async () => {
    assert.deepEqual([...origins], [server.url])
  })

  await step('is a plain page without JavaScript', async () => {
    const plain = (await open({ options: { javaScriptEnabled: false } })).page
    await plain.goto(`${server.url}/api`)
    assert.match(await plain.locator('#getOperatorSettings').textContent(), /\/api\/v1\/admin\/catalog\/settings/)
    assert(await plain.locator('#search').isHidden())
  })
}
