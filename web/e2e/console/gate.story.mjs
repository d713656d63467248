// The gate: a scanner and the camera, online and without a network, a reload, the merge and its conflicts.
import assert from 'node:assert/strict'
import { readBarcode } from '../barcode.mjs'
import { visible } from '../browser.mjs'
import { residentId } from '../people.mjs'
import { cameraFlags, holdToCamera } from './fake-camera.mjs'
import { barcodeOnScreen, scanTicket, storedCount, verdictAfter } from './gate.steps.mjs'
import { demoPassword, signInToApi } from './harness.mjs'

export const browser = { flags: cameraFlags }
export const variants = ['en-phone', 'zh-desktop']

const hour = 3_600_000
// The development server has no service worker, so there the page itself cannot load offline.
const isBuilt = !process.env.VITE_URL

// A train that is on sale, and that gates already accept.
async function boardableTrain(api) {
  const days = [8, 32].map((hours) => new Date(Date.now() + hours * hour).toISOString().slice(0, 10))
  const found = await Promise.all(days.map((date) => api('GET', `/journeys?from=北京南&to=上海虹桥&date=${date}`)))
  const legs = found.flatMap(({ journeys }) => journeys.map((journey) => journey.legs[0]))
  return legs.find(({ departs_at }) => Math.abs(Date.parse(departs_at) - Date.now() - 13 * hour) < 10 * hour)
}

export default async function ({ open, step, t, server }) {
  const admin = await signInToApi(server.url, 'staff')
  await admin.api('PUT', '/admin/grants', { username: 'demo2', role: 'gate' })
  const buyer = await open({ username: 'demo' })
  const gate = await open({ username: 'demo2' })
  const { page, button, field, context } = gate
  const g = (key, values) => t(`c.gate.${key}`, values)
  const verdict = page.locator('[data-verdict]')
  const canvas = await buyer.context.newPage()

  const train = await boardableTrain(buyer.api)
  const { session } = await signInToApi(server.url, 'demo')
  async function buy() {
    const legs = [{ departure_id: train.departure_id, from: train.from.code, to: train.to.code, class: 'second' }]
    const held = await buyer.api('POST', '/orders', { legs, passengers: [{ name: '王芳', document_type: 'resident_id', document_number: residentId() }] })
    const { order_id: id } = await buyer.api('POST', `/orders/${held.order_id}/payments`, { method: 'sandbox' })
    const picture = async (file) => (await fetch(`${server.url}/api/v1/orders/${id}/tickets/1/${file}`, { headers: { authorization: `Bearer ${session.token}` } })).text()
    return { id, picture }
  }
  async function barcodeOf(order) {
    await holdToCamera(canvas, await order.picture('qr.svg'))
    return readBarcode(canvas.locator('img'))
  }
  async function scanByCamera(svg, what) {
    await holdToCamera(canvas, svg)
    const kind = await verdictAfter(gate, () => button(g('camera.start')).click())
    await gate.inspect(what)
    await button(g('camera.stop')).click()
    return kind
  }
  const isCheckedIn = async ({ id }) => (await buyer.api('GET', `/orders/${id}`)).tickets[0].checked_in === true

  const [first, byCamera, european, twice, refunded] = [await buy(), await buy(), await buy(), await buy(), await buy()]
  const codes = { twice: await barcodeOf(twice), refunded: await barcodeOf(refunded) }
  const europeanPicture = await european.picture('aztec.svg?format=U2')
  let late

  await step("the code on a passenger's screen passes once", async () => {
    await buyer.page.bringToFront()
    await buyer.page.goto(`${server.url}/orders/${first.id}`)
    const [file] = await Promise.all([buyer.page.waitForEvent('download'), buyer.button(t('order.pdf')).click()])
    assert.match(file.suggestedFilename(), /\.pdf$/)
    codes.first = await barcodeOnScreen(buyer)
    await gate.goto('/')
    await page.waitForURL(/\/console\/\w/) // gate staff have no dashboard
    assert.equal(await scanTicket(gate, codes.first), 'admit')
    assert.equal(await scanTicket(gate, codes.first), 'refuse')
    await visible(verdict.getByText(g('reasons.already_checked_in')))
    await gate.inspect('refused')
    await buyer.page.reload()
    await visible(buyer.page.getByText(t('ticket.checkedIn'), { exact: true }))
    assert.equal(await buyer.button(t('ticket.refund')).count(), 0)
  })

  await step('without a network and without a list, nothing is decided', async () => {
    await context.setOffline(true)
    assert.equal(await scanTicket(gate, codes.twice), 'unchecked')
    await context.setOffline(false)
    await visible(page.getByText(g('online'), { exact: true }))
  })

  await step('the gate chooses its departure, downloads the list, and reads a QR code by camera', async () => {
    await button(g('choose')).click()
    await field(g('date')).fill(train.departs_at.slice(0, 10))
    const firstChoice = page.getByRole('dialog').getByRole('listitem').first()
    // G1921 to G1940 leave before G19, and would fill the list.
    await field(g('train')).fill('G19')
    await visible(firstChoice.getByText('G19 ·'))
    await page.getByText(g('moreDepartures', { count: 20 })).scrollIntoViewIfNeeded()
    await gate.inspect('picker')
    await field(g('train')).fill(train.service)
    await firstChoice.getByRole('button', { name: `${train.service} ·` }).click()
    await page.waitForURL(`**/gate?departure=${train.departure_id}`)
    await button(g('downloadThis')).click()
    await visible(page.getByText(g(isBuilt ? 'pageCached' : 'pageNotCached')))
    assert.equal(await scanByCamera(await byCamera.picture('qr.svg'), 'camera'), 'admit')
    assert(await isCheckedIn(byCamera))
    codes.byCamera = await barcodeOf(byCamera)
  })

  await step('offline, it checks signatures, the list and repeats', async () => {
    await context.setOffline(true)
    late = await buy()
    const forged = codes.twice.replace(/^(.{60})(.)/, (_, start, letter) => start + (letter === 'A' ? 'B' : 'A'))
    const scans = [[codes.twice, 'admit'], [codes.twice, 'refuse'], [codes.refunded, 'admit'], [codes.first, 'refuse'], [codes.byCamera, 'refuse'], [forged, 'refuse']]
    for (const [index, [barcode, expected]] of scans.entries()) assert.equal(await scanTicket(gate, barcode), expected, `scan ${index + 1}`)
    await visible(verdict.getByText(g('reasons.ticket_invalid')))
    assert.equal(await scanTicket(gate, await barcodeOf(late)), 'check')
    await gate.inspect('not-listed')
    await button(g('admitAnyway')).click()
    await visible(page.getByText(g('unsent', { count: 3 })))
  })

  await step('the page and its scans survive a reload without the server, and the camera reads a U2 Aztec code', async () => {
    await server.program.stop()
    await context.setOffline(isBuilt)
    await page.reload()
    await visible(page.getByText(g('unsent', { count: 3 })))
    assert.equal(await scanTicket(gate, codes.refunded), 'refuse')
    assert.equal(await scanByCamera(europeanPicture, 'offline'), 'admit')
    await visible(page.getByText(g('unsent', { count: 4 })))
  })

  await step('signing out clears the list and keeps the scans', async () => {
    await page.getByRole('banner').getByRole('button', { name: 'demo2' }).click()
    await page.getByRole('menuitem', { name: t('account.signOut') }).click()
    await visible(page.getByText(g('keptAtSignOut', { count: 4 })))
    assert.equal(await storedCount(page, 'chepiao-user-cache', 'entries'), 0)
  })

  await step('the next sign-in merges them, and shows the conflicts', async () => {
    await server.program.start()
    await admin.api('POST', '/checkins', { barcode: codes.twice })
    await buyer.api('POST', `/orders/${refunded.id}/refunds`, {})
    await context.setOffline(false)
    await page.reload()
    await field(t('account.username')).fill('demo2')
    await field(t('account.password')).fill(demoPassword)
    await button(t('account.signIn'), page.locator('main form')).click()
    for (const code of ['already_checked_in', 'already_refunded']) await visible(page.getByText(g(`conflictReasons.${code}`)))
    await button(g('mergeNow')).waitFor({ state: 'detached' })
    assert.deepEqual([await isCheckedIn(late), await isCheckedIn(european), await button(g('dismiss')).count()], [true, true, 2])
    await gate.inspect('conflicts')
    await button(g('dismiss')).first().click()
    await button(g('dismiss'), page.getByRole('dialog')).click()
    await page.getByText(g('conflictReasons.already_checked_in')).waitFor({ state: 'detached' })
  })

  if (isBuilt) {
    await step("the shop's pages stay with the push worker", async () => {
      await page.goto(server.url)
      const scopes = await page.evaluate(async () => {
        await navigator.serviceWorker.register('/push-worker.js')
        const own = await navigator.serviceWorker.ready
        return [own.active.scriptURL, (await navigator.serviceWorker.getRegistration('/console/gate')).active.scriptURL]
      })
      assert.deepEqual(scopes, [`${server.url}/push-worker.js`, `${server.url}/console-worker.js`])
    })
  }
}
