// A shop behind a proxy, with assumed fares: a tester buys through a preview link, and the owner accepts the fares and goes live.
import assert from 'node:assert/strict'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day, departureOn, order } from '../../../test/drill/client.mjs'
import { newFolder, run, Server, writeLine } from '../../../test/drill/server.mjs'
import { activateWorkingDraft } from './catalog.steps.mjs'
import { apiClient } from './harness.mjs'
import { openSection } from './live.steps.mjs'
import { startPrepared } from './server.mjs'

export const variants = ['en-desktop', 'zh-phone']

const password = 'a long way round'

export function startServer() {
  const folder = newFolder('test-mode')
  const [feed, data] = [join(folder, 'feed'), join(folder, 'data')]
  writeLine(feed, { seats: 100 })
  for (const name of ['rates.csv', 'passengers.csv']) rmSync(join(feed, name))
  assert.equal(run('import', 'native', feed, '--data', data).code, 0)
  return startPrepared(new Server(data, '--proxy', '127.0.0.1'), folder)
}

export default async function ({ server, open, step, t }) {
  for (const username of ['owner', 'tester']) await apiClient(server.url)('POST', '/accounts', { username, password, email: `${username}@example.org` })
  run('staff', 'appoint', 'owner', '--data', server.program.data)
  const [owner, tester] = [await open({ username: 'owner', password }), await open({ application: 'shop', username: 'tester', password })]
  const client = new Client(Number(new URL(server.url).port))
  const { id } = await departureOn(client, 'S0', 'S4', day(5)).finally(() => client.close())
  const held = await tester.api('POST', '/orders', order(id, 'S0', 'S2', 1))
  const section = owner.page.locator('[data-section=test-mode]')

  await step('a visitor is offered no test payment', async () => {
    await tester.goto(`/orders/${held.order_id}`)
    await tester.page.getByText(t('order.counterOnly')).waitFor()
    await tester.inspect('visitor')
  })
  await step('with the preview link, they are', async () => {
    await owner.goto('/go-live')
    await owner.button(t('c.goLive.testSales.makeLink'), section).click()
    const { hash } = new URL(await section.locator('code').innerText())
    await owner.inspect('link')
    await tester.goto(`/${hash}`)
    await tester.loaded()
    assert.equal(new URL(tester.page.url()).hash, '')
    await tester.goto(`/orders/${held.order_id}`)
    await tester.page.getByText(t('order.payMethod')).waitFor()
    await tester.page.getByRole('button', { name: t('order.pay', { amount: '' }).trim() }).first().click()
    await tester.page.getByText(t('ticket.test')).first().waitFor()
  })
  await step('going live shows the test ticket first, and ends it', async () => {
    await owner.page.reload()
    await section.getByRole('link', { name: held.reference }).waitFor()
    await owner.inspect('listed')
    const sandbox = await openSection(owner, 'sandbox')
    await owner.field(t('c.goLive.sections.sandbox.enabled.label'), sandbox).uncheck()
    await owner.button(t('c.ui.save'), sandbox).click()
    await owner.page.getByRole('heading', { name: t('c.goLive.testSales.goLiveHeading') }).waitFor()
    await owner.inspect('dialog')
    await owner.button(t('c.goLive.testSales.goLive')).click()
    await section.waitFor({ state: 'detached' })
    assert.equal((await tester.api('GET', `/orders/${held.order_id}`)).status, 'REFUNDED')
  })
  await step('the shop sells once its fares are accepted', async () => {
    await tester.goto('/')
    await tester.page.getByText(t('app.faresNotSet')).waitFor()
    await tester.inspect('not-on-sale')
    await owner.button(t('c.goLive.steps.fares.title')).click()
    await owner.button(t('c.pricing.fares.accept')).waitFor()
    await owner.inspect('assumed')
    await owner.button(t('c.pricing.fares.accept')).click()
    await activateWorkingDraft(owner)
    assert.equal((await tester.api('POST', '/orders', order(id, 'S0', 'S2', 2))).status, 'RESERVED')
  })
}
