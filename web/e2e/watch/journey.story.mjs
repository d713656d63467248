// The watch client's console from an empty folder to a paid ticket.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { demoPassword, signInToApi } from '../console/harness.mjs'
import { residentId } from '../people.mjs'
import { dateIn, findLeg, refund, sellOut } from '../shop/trips.steps.mjs'
import { consolePassword, until } from './fixture.mjs'

export default async function ({ server, language, t, step, open }) {
  const { page, context, goto, inspect, button, field } = await open()
  const { api: buyer } = await signInToApi(server.shop.url, 'demo')
  const { api: other } = await signInToApi(server.shop.url, 'demo2')
  await buyer('POST', '/me/travellers', { name: '赵磊', document_type: 'resident_id', document_number: residentId(), type: 'adult' })
  const lastSold = await sellOut(other, await findLeg(other, { train: 'G101', days: 3, seats: 'business' }))

  const link = (key, scope = page) => scope.getByRole('link', { name: t(key), exact: true })
  const text = (key, scope = page) => scope.getByText(t(key), { exact: true })
  const card = (name) => page.getByRole('listitem').filter({ has: page.getByRole('heading', { name, exact: true }) })
  const dialog = page.getByRole('dialog')
  const submit = async (key) => {
    await button(t(key), dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  const job = card('春节回家')

  await step('signs in to the console, which shows the QR code of the default account', async () => {
    await goto('/accounts')
    await field(t('w.signIn.username')).fill('admin')
    await field(t('w.signIn.password')).fill('wrong')
    await page.keyboard.press('Enter')
    await visible(page.getByRole('alert'))
    await inspect('sign-in')
    await field(t('w.signIn.password')).fill(consolePassword)
    await page.keyboard.press('Enter')
    await visible(card('me').getByRole('img', { name: t('w.accounts.qrCode') }))
    await inspect('qr-code')
  })

  await step('adds an account, and corrects its password', async () => {
    const enter = async (password) => {
      await field(t('w.signIn.username')).fill('demo')
      await field(t('w.signIn.password')).fill(password)
      await submit('w.form.save')
    }
    await button(t('w.accounts.add')).click()
    await field(t('w.form.name')).fill('妈妈')
    await field(t('w.accounts.signInWith')).selectOption('password')
    await button(t('w.form.save')).click()
    await visible(text('w.form.required'))
    await inspect('account-form')
    await enter('mistyped')
    await visible(text('w.accounts.signedOut', card('妈妈')))
    await button(t('w.form.edit'), card('妈妈')).click()
    await enter(demoPassword)
    await visible(text('w.accounts.signedIn', card('妈妈')))
  })

  await step('adds a channel and tests it', async () => {
    await link('w.channels.heading').click()
    await button(t('w.channels.add')).click()
    await field(t('w.channels.service')).selectOption('webhook')
    await field(t('notification.setting.url')).fill(server.webhook.url)
    await field(t('notification.setting.secret')).fill('a throw-away secret')
    await inspect('channel-form')
    await submit('w.form.save')
    await button(t('notification.test')).click()
    await visible(text('notification.sent'))
    assert.equal(server.webhook.delivered.length, 1)
  })

  await step('creates a job for a sold-out train with the pickers', async () => {
    await link('w.jobs.heading').click()
    await link('w.jobs.add').click()
    await button(t('w.job.start')).click()
    await visible(text('w.job.peopleMissing'))
    for (const [label, typed, name] of [['search.from', 'bjn', '北京南'], ['search.to', '虹桥', '上海虹桥']]) {
      await page.getByRole('combobox', { name: t(label), exact: true }).fill(typed)
      await page.getByRole('option', { name }).click()
    }
    await page.getByRole('button', { name: new RegExp(`^${t('w.job.date')} `) }).click()
    await inspect('calendar')
    await page.locator(`[data-day="${await dateIn(buyer, 3)}"]`).click()
    await button('赵磊').click()
    await button(t('w.job.class.second')).click()
    await button(t('w.job.class.business')).click()
    await field(t('w.job.trains')).fill('g101')
    await field(t('w.form.optionalName')).fill('春节回家')
    await button(t('w.job.moreOptions')).click()
    await inspect('job-form')
    await button(t('w.job.start')).click()
    await visible(text('w.jobs.status.searching', job))
    await visible(job.getByText(language === 'zh' ? '北京南 → 上海虹桥' : 'Beijing South → Shanghai Hongqiao'))
  })

  await step('edits it, reads in the log why nothing matches, and pauses it', async () => {
    const setPrice = async (price) => {
      await link('w.form.edit', job).click()
      await button(t('w.job.moreOptions')).click()
      await field(t('w.job.priceMax')).fill(price)
      await button(t('w.form.save')).click()
      await visible(job)
    }
    await setPrice('１００')
    await visible(page.getByRole('log').getByText(language === 'zh' ? /请提高上限$/ : /^[\w ,]+within the limit; raise it$/))
    await inspect('searching')
    await button(t('w.jobs.action.pause'), job).click()
    await visible(text('w.jobs.status.paused', job))
    await setPrice('')
    await button(t('w.jobs.action.resume'), job).click()
    await visible(text('w.jobs.status.searching', job))
  })

  await step('a refunded seat is ordered, logged and notified', async () => {
    await refund(other, lastSold, [lastSold.tickets[0]])
    await visible(text('w.log.step.ordered', page.getByRole('log')))
    await visible(text('w.jobs.status.unpaid', job))
    await until('the notification', () => server.webhook.delivered.some(({ type }) => type === 'watch.ordered'))
    await inspect('to-pay')
  })

  await step('follows the link, pays in the shop and finds the job paid', async () => {
    const orderUrl = await link('w.jobs.pay').getAttribute('href')
    const [shop] = await Promise.all([context.waitForEvent('page'), link('w.jobs.pay').click()])
    shop.setDefaultTimeout(60_000)
    // The development server's pages are on another port than the one that the link names.
    if (process.env.VITE_URL) await shop.goto(server.shop.url + new URL(orderUrl).pathname)
    await shop.locator('[autocomplete=username]').fill('demo')
    await shop.locator('[autocomplete=current-password]').fill(demoPassword)
    await shop.keyboard.press('Enter')
    await shop.getByRole('button', { name: t('order.pay', { amount: '¥1,748' }) }).click()
    await visible(shop.getByText(t('order.confirmed.TICKETED')))
    const { tickets } = await buyer('GET', new URL(shop.url()).pathname)
    assert.deepEqual(tickets.map(({ status, seat, passenger }) => [status, seat, passenger.name]), [['TICKETED', lastSold.tickets[0].seat, '赵磊']])

    // The shop keeps its own route /watch.
    await shop.goto(`${server.shop.url}/watch`)
    await visible(button(t('watch.add'), shop))
    await shop.close()

    // A headless page never loses the focus, so it does not get it back either.
    await page.evaluate(() => window.dispatchEvent(new Event('focus')))
    await visible(text('w.jobs.status.paid', job))
    assert.equal(await link('w.jobs.pay').count(), 0)
  })

  await step('has a dark mode, and deletes the job', async () => {
    await page.emulateMedia({ colorScheme: 'dark' })
    await inspect('paid-dark')
    await button(t('w.form.delete'), job).click()
    await inspect('delete-dark')
    await submit('w.form.delete')
    await visible(text('w.jobs.empty'))
    await link('w.channels.heading').click()
    await visible(text('w.channels.state.sent'))
    await inspect('notifications-dark')
    await link('w.log.tab').click()
    await page.reload()
    await visible(text('w.log.step.ordered'))
    await inspect('log-dark')
  })

  await step('says so when the client has stopped', async () => {
    await server.stopClient()
    await visible(text('w.app.offline'))
    await button(t('w.app.signOut')).click()
    await visible(field(t('w.signIn.password')))
  })
}
