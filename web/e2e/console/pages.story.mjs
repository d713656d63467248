// Every page of the sidebar, in light and dark: its loading state, its error state and what it shows after a retry.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { demoPassword } from './harness.mjs'
import { followSidebar, sidebarPaths } from './sidebar.steps.mjs'

export default async function ({ open, step, t, device, server }) {
  const staff = await open({ options: { colorScheme: device === 'phone' ? 'light' : 'dark', serviceWorkers: 'block' } })
  const { page, button, field } = staff
  let paths = []

  await step('an old staff address leads through sign-in to its page', async () => {
    await page.goto(`${server.url}/staff/jobs`)
    await field(t('account.username')).fill('staff')
    await field(t('account.password')).fill(demoPassword)
    await staff.inspect('sign-in')
    await button(t('account.signIn'), page.locator('main form')).click()
    await page.waitForURL('**/console/jobs')
    await staff.loaded()
    paths = await sidebarPaths(staff)
    assert(paths.length >= 20, `only ${paths}`)
  })

  // The gate must open without a network, and the other two have only forms, so they load nothing. Other stories cover their states.
  for (const path of paths.filter((each) => !['/console/gate', '/console/vouchers', '/console/moving-in'].includes(each))) {
    await step(`${path} loads, fails, recovers and passes axe`, async () => {
      await followSidebar(staff, path === '/console/jobs' ? '/console/audit-log' : '/console/jobs')
      await staff.loaded()
      let fail
      const failure = new Promise((resolve) => (fail = resolve))
      await page.route('**/api/v1/**', (route) => failure.then(() => route.fulfill({ status: 500, body: '' })).catch(() => {}))
      await followSidebar(staff, path)
      await visible(page.locator('main [data-state=loading]'))
      fail()
      const retry = button(t('common.retry'), page.locator('main').getByRole('alert'))
      await visible(retry)
      await page.unrouteAll()
      for (let tries = 0; tries < 8 && (await retry.count()); ++tries) {
        await retry.first().click()
        await staff.loaded()
      }
      assert.equal(await retry.count(), 0)
      await staff.inspect(path.slice('/console/'.length).replaceAll('/', '-') || 'dashboard')
    })
  }

  await step('/console/moving-in passes axe', async () => {
    await followSidebar(staff, '/console/moving-in')
    await visible(field(t('c.movingIn.kind')))
    await staff.inspect('moving-in')
  })

  await step('the pages behind Month-end pass axe', async () => {
    await followSidebar(staff, '/console/month-end')
    await page.locator('main tbody').getByRole('link').first().click()
    await visible(button(t('c.monthEnd.downloadDraft')))
    await staff.inspect('month')
    await page.goBack()
    await page.getByRole('link', { name: t('c.monthEnd.chart.title') }).click()
    await visible(button(t('c.ui.save')))
    await staff.inspect('chart-of-accounts')
  })

  await step('a customer gets no page, and the shop loads nothing of the console', async () => {
    const customer = await open({ username: 'demo' })
    await customer.goto('/orders')
    await visible(customer.page.getByText(t('c.ui.forbiddenText')))
    await customer.inspect('forbidden')
    const scripts = []
    customer.page.on('response', (response) => response.ok() && response.request().resourceType() === 'script' && scripts.push(response.url()))
    await customer.page.goto(server.url)
    await visible(customer.page.getByRole('combobox'))
    // Read from the server, since a script may still be loading when the page closes.
    const texts = await Promise.all(scripts.map(async (url) => (await fetch(url)).text()))
    assert(texts.length > 0 && !texts.some((text) => text.includes(t('c.ui.forbiddenText'))))
  })
}
