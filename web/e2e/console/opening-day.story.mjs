// A coach company's first day, from the installed package on an empty folder to a backup, in browsers alone.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { newFolder, removeFolder, run } from '../../../test/drill/server.mjs'
import { startStripeMock } from '../../../test/stripe/stripe_mock.mjs'
import { installPackage } from '../../../test/support/installed_package.mjs'
import { startSmtpServer } from '../../../test/support/smtp_server.mjs'
import { devices, visible } from '../browser.mjs'
import { bookAsGuest, seeTicket, startPayment } from '../shop/guest.steps.mjs'
import { chooseTrip, closeShift, enterPassengers, openShift, sell, takeCard, voidSale } from './counter.steps.mjs'
import { assignDriver, closeDriverShift, openDriverShift, openOwnDeparture, sellOnBoard } from './driver.steps.mjs'
import { connectMail, connectStripe, downloadBackup, fillSection, saveSection, saveSite } from './live.steps.mjs'
import { readReportRows } from './reports.steps.mjs'
import { setUpCoachLine } from './setup.steps.mjs'
import { followSidebar, sidebarPaths } from './sidebar.steps.mjs'
import { acceptInvitation, inviteColleague } from './staff.steps.mjs'
import { chooseLanguages } from './wording.steps.mjs'

export const variants = ['en-desktop']

const hour = 3_600_000
const dayIn = (hours) => new Date(Date.now() + hours * hour).toISOString().slice(0, 10)
const railWord = /.{0,30}(\b[Tt]rains?\b|\bZug(es|s)?\b|\bZüge).{0,30}/
const pdfText = (input) => execFileSync('pdftotext', ['-', '-'], { input, encoding: 'utf8' })

export async function startServer() {
  const root = newFolder('opening-day')
  const program = installPackage(root)
  const [smtp, stripe] = await Promise.all([startSmtpServer(), startStripeMock(), program.start()])
  return {
    url: `http://127.0.0.1:${program.port}`, root, program, smtp, stripe,
    async stop() {
      await program.stop()
      smtp.stop()
      stripe.stop()
      removeFolder(root)
    },
  }
}

// Runs in each page. It reports every rail word that is ever shown, and the page or dialog of every input.
function observePage(source) {
  const pattern = new RegExp(source)
  new MutationObserver(() => {
    const labels = [...document.querySelectorAll('[aria-label], [placeholder], [title]')].flatMap((each) => [each.ariaLabel, each.placeholder, each.title])
    const found = pattern.exec([document.title, document.body?.innerText, ...labels].join('\n'))
    if (found) window.reportWord(`${location.pathname}: ${found[0]}`)
  }).observe(document, { subtree: true, childList: true, characterData: true })
  for (const type of ['click', 'input']) {
    addEventListener(type, ({ target }) => {
      const heading = target.closest('dialog')?.querySelector('h2') ?? document.querySelector('[aria-current=step]')
      window.reportView(`${location.pathname} ${heading?.textContent.trim() ?? ''}`)
    }, true)
  }
}

export default async function ({ open, step, t, server }) {
  const { smtp, stripe } = server
  const railWords = new Set()
  const views = []
  async function person(who) {
    const opened = await open(who)
    await opened.context.exposeFunction('reportWord', (found) => void railWords.add(found))
    await opened.context.exposeFunction('reportView', (view) => view === views.at(-1) || views.push(view))
    await opened.context.addInitScript(observePage, railWord.source)
    return opened
  }
  const phone = { ...devices.phone, deviceScaleFactor: 1 }
  const owner = await person()
  const buyer = await person({ application: 'shop', language: 'de', options: { ...phone, locale: 'de-DE' } })
  const clerk = await person()
  const driver = await person({ options: phone })

  await step('builds a line in both directions', async () => {
    await setUpCoachLine(owner, server)
    assert.equal((await buyer.api('GET', '/settings')).languages[0], 'en')
  })

  await step('connects mail and Stripe, which refuses a wrong key with its reason', async () => {
    await saveSite(owner)
    await connectMail(owner, smtp)
    await connectStripe(owner, stripe, { key: 'sk_live_coast', webhookSecret: 'whsec_coast' })
    const card = await fillSection(owner, 'stripe', { secret_key: 'sk_live_mis_typed' })
    await owner.button(t('c.ui.save'), card).click()
    await visible(card.getByRole('alert').getByText(/Please authenticate/))
    await saveSection(owner, 'backups')
    await chooseLanguages(owner, ['English', 'Deutsch'])
    await owner.inspect('go-live')
  })

  await step('sells online in German, within 15 pages and dialogs of the first start', async () => {
    await buyer.context.route('https://checkout.stripe.com/**', async (route) => {
      const back = await stripe.payLastSession(`${server.url}/api/v1/payment-notices/stripe`, 'whsec_coast')
      await route.fulfill({ contentType: 'text/html', body: `<a href="${back}">Pay</a>` })
    })
    await bookAsGuest(buyer, { from: 'Lisboa', to: 'Porto', date: dayIn(72), name: 'Jürgen Weiß', email: 'weiss@example.org', see: buyer.inspect })
    await startPayment(buyer, 'stripe')
    await buyer.page.getByRole('link', { name: 'Pay', exact: true }).click()
    await seeTicket(buyer, 'Jürgen Weiß')
    await buyer.inspect('ticket')
    views.push('the ticket')
    console.log(`      ${views.length} pages and dialogs: ${views.join(' | ')}`)
    assert(views.length <= 15)
    const { text, attachments } = await smtp.emailTo('weiss@example.org', (email) => email.attachments.length > 0)
    assert.match(text, /Buchung[^]*19,90\s€/)
    const ticket = pdfText(Buffer.from(attachments.find(({ type }) => type === 'application/pdf').base64, 'base64'))
    assert.match(ticket, /Jürgen Weiß/)
    assert.doesNotMatch(ticket, /\btest/i)
    assert.doesNotMatch(ticket, railWord)
  })

  await step('invites a clerk and a driver', async () => {
    await owner.goto('/staff')
    for (const [role, colleague] of Object.entries({ clerk, driver })) {
      const email = `${role}1@example.org`
      await inviteColleague(owner, { email, role })
      await acceptInvitation(colleague, (await smtp.emailTo(email)).text)
    }
  })

  await step('sells the other direction by card at the counter, and voids a sale', async () => {
    const trip = { from: 'Porto', to: 'Lisboa', date: '+2' }
    await openShift(clerk, { float: '50' })
    await sell(clerk, { ...trip, passengers: [{ name: 'Ana Silva' }, { name: 'Rui Silva' }], byCard: true })
    await chooseTrip(clerk, trip)
    await enterPassengers(clerk, [{ name: 'Eva Costa' }])
    await takeCard(clerk)
    await voidSale(clerk)
  })

  await step('sells on board for cash', async () => {
    const searches = [0, 24].flatMap((hours) => ['from=Lisboa&to=Porto', 'from=Porto&to=Lisboa'].map((way) => buyer.api('GET', `/journeys?${way}&date=${dayIn(hours)}`)))
    const legs = (await Promise.all(searches)).flatMap(({ journeys }) => journeys.flatMap((journey) => journey.legs))
    const { departure_id: id } = legs.find((leg) => Date.parse(leg.departs_at) > Date.now() + hour)
    await owner.goto(`/departures/${id}`)
    await assignDriver(owner, 'driver1')
    await openDriverShift(driver, { float: '20' })
    await openOwnDeparture(driver, id)
    assert.equal((await sellOnBoard(driver)).total, '€19.90')
    await driver.inspect('on-board')
  })

  await step('closes both shifts, and finds each tender in the report', async () => {
    await closeShift(clerk, { counted: '50', tenders: { Card: '39.80' } })
    await closeDriverShift(driver, ['39.90'])
    assert.deepEqual((await readReportRows(owner, '/shifts')).map((row) => [row[1], row.at(-1)]), [['driver1', 'Balanced'], ['clerk1', 'Balanced']])
    assert.deepEqual(await readReportRows(owner, '/reports/tenders'), [['Cash', '€19.90', '€0', '€0', '€19.90'], ['Card', '€59.70', '€19.90', '€0', '€39.80'], ['Stripe', '€19.90', '€0', '€0', '€19.90']])
    await owner.inspect('tenders')
  })

  await step('downloads a backup that verifies', async () => {
    await owner.goto('/go-live')
    const verified = run('verify', '--data', await downloadBackup(owner, server.root), '--json')
    assert.equal(verified.code, 0, verified.out + verified.err)
    assert.equal(JSON.parse(verified.out).orders, 4)
  })

  await step('reads of a train on no page of the console and in no email', async () => {
    for (const path of await sidebarPaths(owner)) {
      await followSidebar(owner, path)
      await owner.loaded()
    }
    assert.deepEqual([...railWords], [])
    for (const { subject, text, html } of smtp.emails) assert.doesNotMatch(`${subject}\n${text}\n${html}`, railWord)
  })
}
