// An owner and a buyer who take every default and verify no address, from an empty folder to a live shop. Both get the news that concerns them.
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { until } from '../../../test/cluster/wait.mjs'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { startSmtpServer } from '../../../test/support/smtp_server.mjs'
import { Provider, secret } from '../../../test/walk/provider.mjs'
import { visible } from '../browser.mjs'
import { enterPassengers } from '../shop/booking.steps.mjs'
import { seeTicket, startPayment } from '../shop/guest.steps.mjs'
import { chooseTrain, searchFor } from '../shop/search.steps.mjs'
import { cancelDeparture } from './departures.steps.mjs'
import { signInToApi } from './harness.mjs'
import { connectMail, fillSection, saveSection, saveSite } from './live.steps.mjs'
import { startServer as startProgram } from './server.mjs'
import { administrator, setUpCoachLine } from './setup.steps.mjs'

export const variants = ['en-desktop']
// A new account that orders this fast may get a proof of work, which needs V8's optimising compilers.
export const browser = { flags: ['--js-flags='] }

const customer = { username: 'ana', password: 'correct horse battery', email: 'ana@example.org' }
const trip = { from: 'Lisboa', to: 'Porto', date: new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10) }

const placeOf = ({ tickets: [{ departure_id: departure, coach, seat }] }) => ({ departure, coach, seat })

export async function startServer() {
  const folder = newFolder('defaults')
  const provider = new Provider()
  const [program, smtp] = await Promise.all([startProgram({ empty: true }), startSmtpServer(), provider.start()])
  return {
    ...program, folder, smtp, provider,
    async stop() {
      await program.stop()
      smtp.stop()
      removeFolder(folder)
    },
  }
}

// From the home page to the unpaid booking, whose order it returns. `atCheckout` runs before the seat is held.
async function hold(person, name, atCheckout) {
  const { page, button, t } = person
  await searchFor(person, trip)
  await chooseTrain(person)
  await enterPassengers(person, [name])
  await atCheckout()
  await visible(page.getByText(t('booking.total'), { exact: true }))
  const [placed] = await Promise.all([page.waitForResponse((response) => response.url().endsWith('/api/v1/orders') && response.ok()), button(t('booking.hold')).click()])
  return placed.json()
}

async function register({ page, button, field, t }) {
  const dialog = page.getByRole('dialog')
  await button(t('guest.signIn'), page.getByRole('main')).click()
  await button(t('account.newHere'), dialog).click()
  for (const [name, value] of Object.entries(customer)) await field(t(`account.${name}`), dialog).fill(value)
  await button(t('account.create'), dialog).click()
  await dialog.waitFor({ state: 'detached' })
}

export default async function ({ open, step, t, server }) {
  const { smtp, provider } = server
  const owner = await open()
  const buyer = await open({ application: 'shop' })
  let tester, trial, order

  await step('the owner sets up a line, and buys a test ticket', async () => {
    await setUpCoachLine(owner, server)
    tester = await open({ application: 'shop', ...administrator })
    trial = await hold(tester, 'Tess Tester', tester.loaded)
    await startPayment(tester, 'sandbox')
    await seeTicket(tester, 'Tess Tester')
  })

  await step('the owner connects mail and a live provider, and going live ends the test ticket', async () => {
    const { page, button } = owner
    await owner.goto('/go-live')
    await visible(page.getByRole('link', { name: trial.reference }))
    await visible(page.locator('[data-banner=test-mode]'))
    await saveSite(owner)
    await connectMail(owner, smtp)
    const card = await fillSection(owner, 'stripe', { address: provider.address, secret_key: 'sk_live_coast', webhook_secrets: secret })
    await button(t('c.ui.save'), card).click()
    const dialog = page.locator('[role$=dialog], dialog')
    await visible(dialog.getByText(t('c.goLive.testSales.kinds.tickets', { count: 1 })))
    await owner.inspect('confirmation')
    await button(t('c.goLive.testSales.goLive'), dialog).click()
    await visible(card.getByText(t('c.goLive.saved')))
    await page.locator('[data-banner=test-mode]').waitFor({ state: 'detached' })
    assert.equal((await tester.api('GET', `/orders/${trial.order_id}`)).status, 'REFUNDED')
  })

  await step('a buyer registers at checkout, pays by card, and is emailed the ticket', async () => {
    order = await hold(buyer, 'Ana Silva', () => register(buyer))
    assert.deepEqual(placeOf(order), placeOf(trial), "the test ticket's seat is on sale again")
    await startPayment(buyer, 'stripe')
    await buyer.page.waitForURL(`${provider.address}/pay/*`)
    const notice = provider.pay(buyer.page.url().split('/').at(-1), Date.now())
    assert.equal((await fetch(`${server.url}/api/v1/payment-notices/stripe`, { method: 'POST', ...notice })).status, 200)
    await buyer.goto(`/orders/${order.order_id}`)
    await seeTicket(buyer, 'Ana Silva')
    const { subject } = await smtp.emailTo(customer.email, ({ attachments }) => attachments.some(({ type }) => type === 'application/pdf'))
    assert(subject.includes(order.reference), subject)
  })

  await step('the owner cancels the departure, and the buyer is emailed and takes the refund', async () => {
    await cancelDeparture(owner, order.tickets[0].departure_id)
    const { text } = await smtp.emailTo(customer.email, ({ subject }) => /cancelled/i.test(subject) && subject.includes(order.reference))
    await buyer.page.goto(text.match(new RegExp(`${server.url}/\\S+`))[0])
    await buyer.button(t('remedy.refund')).click()
    await buyer.button(t('ticket.refundConfirm')).click()
    await until('the refund', () => provider.record.some(({ brought, returned }) => brought === 1990 && returned === 1990))
  })

  await step('the backup disk goes missing, and the owner is emailed', async () => {
    const disk = join(server.folder, 'backups')
    await owner.goto('/go-live')
    await saveSection(owner, 'backups', { folder: disk })
    await visible(owner.button(t('c.goLive.backups.download')))
    removeFolder(disk)
    await owner.goto('/jobs')
    await owner.button(t('c.system.jobs.run'), owner.page.getByRole('row').filter({ hasText: 'backup' })).click()
    const { text } = await smtp.emailTo(administrator.email, ({ subject }) => /^Alert: .*Backup/.test(subject))
    assert(text.includes(disk), text)
  })

  await step('neither address was ever verified', async () => {
    for (const { username, password } of [administrator, customer]) {
      const { api } = await signInToApi(server.url, username, password)
      assert.equal((await api('GET', '/me')).email_confirmed, false)
    }
  })
}
