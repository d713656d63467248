// Compensation for a late departure whose orders have left the engine: the email, a claim by the buyer and one by staff, the cause and the scheme.
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../../../test/cluster/wait.mjs'
import { password, runOn, sell, startProvider } from '../../../test/drill/old-bookings.mjs'
import { importLine, newFolder, run, Server } from '../../../test/drill/server.mjs'
import { MailFolder } from '../../../test/support/mail-folder.mjs'
import { visible } from '../browser.mjs'
import { signInToApi } from './harness.mjs'
import { startPrepared } from './server.mjs'

export async function startServer() {
  const folder = newFolder('console')
  importLine(folder, { seats: 100, files: { 'network.toml': 'name = "Drill line"\ncurrency = "EUR"\nzone = "Asia/Shanghai"\n' } })
  const { provider, flags } = await startProvider(folder)
  const mailbox = new MailFolder(join(folder, 'mail'))
  mkdirSync(mailbox.folder)
  const server = new Server(join(folder, 'data'), ...flags, '--mail-server', mailbox.folder, '--mail-from', 'tickets@example.org', '--site', 'https://tickets.example.org')
  const emailTo = async (user, pattern) => {
    const find = () => mailbox.to(user).find(({ text }) => pattern.test(text))
    await until(`an email with ${pattern}`, () => mailbox.collect() ?? find())
    return find()
  }

  const sold = await runOn(server, 6, async (client, clock) => {
    for (const name of ['boss', 'buyer']) await client.signIn(name, password)
    assert.equal(run('staff', 'appoint', 'boss', '--data', server.data).code, 0)
    const [boss, buyer] = await Promise.all(['boss', 'buyer'].map(async (name) => (await signInToApi(`http://127.0.0.1:${server.port}`, name, password)).api))
    await buyer('POST', '/email-confirmations', { token: /#(\S+)/.exec((await emailTo('buyer', /#/)).text)[1] })
    await boss('PUT', '/admin/compensation/scheme', (await boss('GET', '/admin/compensation/scheme')).examples[0].scheme)
    const bookings = await sell(client, clock, provider, 2)
    const departure = (await buyer('GET', `/orders/${bookings[0].id}`)).tickets[0].departure_id
    await boss('POST', `/admin/departures/${departure}/delay`, { minutes: 75 })
    return { bookings, departure }
  })
  await runOn(server, 1, () => emailTo('buyer', /€50|50\.00/))
  server.env = undefined
  return { ...(await startPrepared(server, folder)), ...sold, provider, emailTo }
}

export default async function ({ open, step, t, server: { bookings, departure, provider, emailTo } }) {
  const boss = await open({ username: 'boss', password })
  const buyer = await open({ application: 'shop', username: 'buyer', password })
  const claimButton = (person) => person.button(t('compensation.claim', { amount: '€50' }))
  const paidText = ({ page }) => page.getByText(t('compensation.paid', { amount: '€50' }))

  async function recordCause(cause) {
    await boss.goto(`/departures/${departure}`)
    await boss.button(t('c.compensation.recordCause')).click()
    await boss.field(t('c.compensation.cause')).selectOption(cause)
    await boss.button(t('c.ui.save')).click()
    await visible(boss.page.getByText(t('c.compensation.causeIs', { cause: t(`compensation.cause.${cause}`) })))
  }

  await step('a cause that the scheme excuses earns nothing, and the buyer reads why', async () => {
    await recordCause('weather')
    await boss.inspect('cause')
    await buyer.goto(`/orders/${bookings[0].id}`)
    await visible(buyer.page.getByText(/with this cause is not compensated|因此原因造成的晚点不予补偿/))
    await buyer.inspect('excused')
  })

  await step('after a correction, the buyer downloads the certificate and claims with one button', async () => {
    await recordCause('technical')
    await buyer.page.reload()
    await visible(claimButton(buyer))
    assert.equal(await buyer.page.getByText(t('compensation.refundInstead')).count(), 0, 'the free refund has ended with the departure')
    await buyer.inspect('due')
    const [file] = await Promise.all([buyer.page.waitForEvent('download'), buyer.button(t('compensation.certificate')).click()])
    assert.equal(readFileSync(await file.path(), 'latin1').slice(0, 4), '%PDF')
    await claimButton(buyer).click()
    await visible(paidText(buyer))
    await buyer.inspect('paid')
    await emailTo('buyer', /paying you compensation|发放补偿/)
  })

  await step('staff find the open claim in the list, and take it for the passenger', async () => {
    await boss.goto('/compensation')
    await visible(boss.page.getByText(t('c.compensation.states.open')))
    await boss.inspect('claims')
    await boss.page.getByRole('link', { name: bookings[1].reference }).click()
    await claimButton(boss).click()
    await visible(paidText(boss))
    await boss.inspect('claimed-by-staff')
  })

  await step('each card gets its compensation once', async () => {
    await until('no refund to be due', async () => {
      const { payouts } = await boss.api('GET', '/admin/payouts')
      for (const { payout_id } of payouts) await boss.api('POST', `/admin/payouts/${payout_id}/retry`)
      return payouts.length === 0
    })
    assert.deepEqual(bookings.map(({ payment }) => [...provider.payments.get(payment).refunds.values()].map(({ amount }) => amount)), [[5000], [5000]])
  })

  await step('an example is edited and saved, and a wrong band is named', async () => {
    await boss.goto('/compensation/scheme')
    await boss.button(t('c.compensation.example.delay_repay')).click()
    const percent = boss.field(t('c.compensation.percent')).first()
    await percent.fill('60')
    await boss.button(t('c.ui.save')).click()
    await visible(boss.page.getByText(t('c.compensation.wrong.bands')))
    await boss.inspect('scheme')
    await percent.fill('20')
    await boss.button(t('c.ui.save')).click()
    await visible(boss.page.getByText(t('c.ui.saved')))
    assert.deepEqual((await boss.api('GET', '/admin/compensation/scheme')).scheme.bands[0], { minutes: 15, percent: 20 })
  })
}
