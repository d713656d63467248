// A pass at the gate of a coach, without a network: its reservation, the proof and the bicycle, and the merge.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { visible } from '../browser.mjs'
import { cameraFlags, holdToCamera } from './fake-camera.mjs'
import { scanTicket, verdictAfter } from './gate.steps.mjs'
import { signInToApi } from './harness.mjs'

export const server = { feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)) }
export const browser = { flags: cameraFlags }
export const variants = ['en-phone', 'zh-desktop']

const hour = 3_600_000

export default async function ({ open, step, t, server, language }) {
  const { api, session } = await signInToApi(server.url, 'demo')
  const gate = await open({ username: 'staff' })
  const { page, button, context } = gate
  const g = (key, values) => t(`c.gate.${key}`, values)
  const verdict = page.locator('[data-verdict]')

  const days = [2, 26].map((hours) => new Date(Date.now() + hours * hour).toISOString().slice(0, 10))
  const found = await Promise.all(days.map((date) => api('GET', `/journeys?from=MUC&to=SZG&date=${date}`)))
  const coach = found.flatMap(({ journeys }) => journeys.map(({ legs }) => legs[0])).find(({ departs_at }) => Date.parse(departs_at) > Date.now() + 2 * hour)
  const holder = { name: 'Ana Sample', type: 'senior' }
  async function buy(path, body) {
    const { order_id: id } = await api('POST', path, body)
    await api('POST', `/orders/${id}/payments`, { method: 'sandbox' })
    return id
  }
  const buyPass = () => buy('/card-orders', { product: 'ten-trips', holder, first_day: coach.departs_at.slice(0, 10) })
  const [pass, unreserved] = [await buyPass(), await buyPass()]
  const ride = await buy('/orders', {
    legs: [{ departure_id: coach.departure_id, from: 'MUC', to: 'SZG', class: 'seat' }],
    passengers: [{ ...holder, pass_id: pass, extras: [{ code: 'bicycle' }] }],
  })
  const barcodeOf = async (id) => (await api('GET', `/orders/${id}/pass`)).barcode

  await step('offline, the camera reads a pass and shows its reservation', async () => {
    const picture = await fetch(`${server.url}/api/v1/orders/${pass}/pass/aztec.svg`, { headers: { authorization: `Bearer ${session.token}` } })
    await holdToCamera(await context.newPage(), await picture.text())
    await page.bringToFront()
    await gate.goto(`/gate?departure=${coach.departure_id}`)
    await button(g('downloadThis')).click()
    await visible(page.getByText(g(process.env.VITE_URL ? 'pageNotCached' : 'pageCached')))
    await context.route('**/api/v1/**', (route) => route.abort())
    assert.equal(await verdictAfter(gate, () => button(g('camera.start')).click()), 'admit')
    await button(g('camera.stop')).click()
    assert.match(await verdict.innerText(), language === 'zh' ? /离线.*通票：十次卡.*自行车.*长者：请核验/s : /Offline.*Pass: Ten-trip.*Bicycle.*Senior: check ID/s)
    await gate.inspect('pass')
  })

  await step('it admits neither a copy nor a pass without a seat', async () => {
    assert.equal(await scanTicket(gate, await barcodeOf(pass)), 'refuse')
    assert.equal(await scanTicket(gate, await barcodeOf(unreserved)), 'refuse')
    await visible(verdict.getByText(g('reasons.pass_not_reserved')))
    await gate.inspect('no-reservation')
  })

  await step('the merge checks the reservation in', async () => {
    await context.unroute('**/api/v1/**')
    await page.evaluate(() => window.dispatchEvent(new Event('online')))
    await page.getByText(g('unsent', { count: 1 })).waitFor({ state: 'hidden' })
    assert.equal((await api('GET', `/orders/${ride}`)).tickets[0].checked_in, true)
  })
}
