// A coach breaks down at Linz. One dialog starts a relief coach, whose driver has a stalled connection, and a passenger
// boards it with the barcode that she printed before.
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { until } from '../../../test/cluster/wait.mjs'
import { newFolder, removeFolder } from '../../../test/drill/server.mjs'
import { MailFolder } from '../../../test/support/mail-folder.mjs'
import { visible } from '../browser.mjs'
import { openOwnDeparture } from './driver.steps.mjs'
import { cameraFlags, holdToCamera } from './fake-camera.mjs'
import { apiClient, demoPassword } from './harness.mjs'
import { startServer as startWithFeed } from './server.mjs'

export const browser = { flags: cameraFlags }
export const variants = ['en-phone', 'zh-desktop', 'en-desktop', 'zh-phone']

// In the company's zone it is about noon. L1 left Munich 20 minutes ago and has just reached Linz, and L2 follows.
export async function startServer() {
  const folder = newFolder('breakdown')
  const [feed, mail] = [join(folder, 'feed'), join(folder, 'mail')]
  cpSync(fileURLToPath(new URL('../../../demo/coach', import.meta.url)), feed, { recursive: true })
  mkdirSync(mail)
  const hours = 12 - new Date().getUTCHours()
  const clock = (minutes) => new Date(Date.now() + (hours * 60 + minutes) * 60_000).toISOString().slice(11, 16)
  const stops = (key, start) => [['MUC', 0, 0], ['SZG', 8, 30], ['LNZ', 15, 60], ['VIE', 80, 465]]
    .map(([code, after, km], i) => [key, i + 1, code, i > 0 ? clock(start + after) : '', i < 3 ? clock(start + after) : '', km].join())
  const files = {
    'network.toml': ['name = "Larkline Coaches"', 'currency = "EUR"', `zone = "Etc/GMT${hours > 0 ? '-' : '+'}${Math.abs(hours)}"`],
    'services.csv': ['key,numbers,kind,formation,days', 'L1,L1,bus,coach49,daily', 'L2,L2,bus,coach49,daily'],
    'stops.csv': ['key,sequence,station,arrive,depart,km', ...stops('L1', -20), ...stops('L2', 120)],
  }
  for (const [name, rows] of Object.entries(files)) writeFileSync(join(feed, name), `${rows.join('\n')}\n`)
  const server = await startWithFeed({ feed, flags: ['--mail-server', mail, '--mail-from', 'tickets@example.org', '--site', 'https://tickets.example.org'] })
  return { ...server, mailbox: new MailFolder(mail), stop: () => server.stop().finally(() => removeFolder(folder)) }
}

export default async function ({ open, step, t, server, language }) {
  const office = await open({ username: 'staff' })
  const b = (key, values) => t(`c.departures.breakdown.${key}`, values)
  const linz = language === 'zh' ? '林茨' : 'Linz'
  for (const username of ['first', 'second']) {
    await apiClient(server.url)('POST', '/accounts', { username, password: demoPassword, email: `${username}@example.org` })
    await office.api('PUT', '/admin/grants', { username, role: 'driver' })
  }
  const { departure_id: id } = (await office.api('GET', '/admin/departures')).departures.find(({ service }) => service === 'L1')
  await office.api('PUT', `/admin/departures/${id}/drivers`, { this_day: ['first'] })
  const [first, second, passenger] = [await open({ username: 'first' }), await open({ username: 'second' }), await open({ application: 'shop', username: 'demo' })]
  const row = ({ page }, name, state) => page.locator(`[data-boarding=${state}]`).filter({ hasText: name })

  // Only a late coach is sold after its time.
  await office.api('POST', `/admin/departures/${id}/delay`, { minutes: 40 })
  const { token } = await apiClient(server.url)('POST', '/guest-sessions', { email: 'greta@example.org', language })
  const guest = apiClient(server.url, token)
  async function buy(api, from, to, name) {
    const { order_id: order } = await api('POST', '/orders', { legs: [{ departure_id: id, from, to, class: 'seat' }], passengers: [{ name }] })
    await api('POST', `/orders/${order}/payments`, { method: 'sandbox' })
    return order
  }
  const [gretas, toms, olgas] = [await buy(guest, 'MUC', 'VIE', 'Greta Sample'), await buy(passenger.api, 'MUC', 'VIE', 'Tom Berg'), await buy(passenger.api, 'MUC', 'SZG', 'Olga Ost')]
  await office.api('POST', `/admin/departures/${id}/delay`, { minutes: 0 })
  const printed = await fetch(`${server.url}/api/v1/orders/${gretas}/tickets/1/qr.svg`, { headers: { authorization: `Bearer ${token}` } })
  await holdToCamera(await office.context.newPage(), await printed.text())

  async function scanGreta(driver) {
    await driver.page.bringToFront()
    await driver.button(t('c.driver.scan')).click()
    await visible(driver.page.locator('[data-verdict=admit]'))
    await driver.inspect('scan')
    await driver.page.keyboard.press('Escape')
  }

  // Greta's emails that name the relief coach, once there are so many.
  async function reliefEmails(count) {
    let found
    await until('the emails', () => {
      server.mailbox.collect()
      return (found = server.mailbox.to('greta').filter(({ subject }) => subject.includes('L1R'))).length === count
    })
    const texts = found.map(({ subject, text }) => `${subject}\n\n${text}`)
    if (process.env.SCREENSHOT_DIR) writeFileSync(join(process.env.SCREENSHOT_DIR, `breakdown-emails-${language}.txt`), texts.join('\n\n'))
    return found
  }

  let relief

  await step('the first driver checks a passenger in', async () => {
    await first.goto('/driver')
    await openOwnDeparture(first, id)
    await scanGreta(first)
  })

  await step('the dispatcher starts a relief coach at Linz in one dialog', async () => {
    await office.page.bringToFront()
    await office.goto(`/departures/${id}`)
    await office.button(b('title')).click()
    const dialog = office.page.getByRole('dialog')
    await visible(dialog.getByText(b('concerned', { stop: linz, aboard: 2, checkedIn: 1, later: 0 })))
    await office.field(b('minutes'), dialog).fill('25')
    await office.field(b('driver'), dialog).selectOption('second')
    await office.inspect('dialog')
    await office.button(b('confirm'), dialog).click()
    await visible(office.page.getByRole('main').getByText(t('c.departures.board.states.shortened'), { exact: true }))
    await office.inspect('shortened')
    relief = (await second.api('GET', '/admin/driver/departures')).departures[0].departure_id
    assert.equal((await passenger.api('GET', `/bookings/${olgas}`)).orders.length, 1)
  })

  await step('passengers and the first driver learn where to change', async () => {
    assert((await reliefEmails(1))[0].subject.includes(linz))
    await passenger.goto(`/orders/${toms}`)
    await visible(passenger.page.getByText(t('leg.progress.set_down', { stop: linz })))
    await passenger.inspect('moved')
    await first.page.reload()
    await visible(first.page.getByText(t('c.driver.displaced.moved')).first())
    await visible(first.page.getByText(/L1R/).first())
    await first.inspect('displaced')
  })

  await step('the second driver boards her with the old barcode while the connection stalls', async () => {
    await second.goto('/driver')
    await openOwnDeparture(second, relief)
    await visible(row(second, 'Greta', 'expected'))
    await visible(second.page.getByText(t('c.gate.pageCached')))
    const stalled = []
    await second.context.route('**/api/**', (route) => stalled.push(route))
    await second.page.reload()
    await visible(row(second, 'Tom', 'expected'))
    await scanGreta(second)
    await visible(row(second, 'Greta', 'checked_in'))
    await second.inspect('stalled')
    await second.context.unroute('**/api/**')
    await Promise.allSettled(stalled.map((route) => route.abort()))
    await second.page.reload()
    await until('the check-in to arrive', async () => (await office.api('GET', `/admin/departures/${relief}/boarding`)).tickets.some(({ checked_in }) => checked_in))
  })

  await step('when the relief coach fails too, a passenger takes the next one from Linz without paying', async () => {
    await office.api('POST', `/admin/departures/${relief}/breakdown`, { at: 'LNZ', remedy: 'end' })
    await office.goto(`/departures/${relief}`)
    await visible(office.page.getByText(b('waiting', { count: 2 })))
    await office.inspect('waiting')
    await reliefEmails(2)
    await passenger.page.bringToFront()
    await passenger.page.reload()
    await visible(passenger.page.getByText(t('remedy.goOnFrom', { stop: linz })))
    await passenger.inspect('set-down')
    await passenger.page.getByRole('button', { name: t('remedy.take') }).first().click()
    await passenger.page.getByRole('button', { name: t('change.confirm') }).click()
    await until('the new route', async () => (await passenger.api('GET', `/bookings/${toms}`)).journeys[0].status === 'confirmed')
    const { journeys: [{ legs }], money } = await passenger.api('GET', `/bookings/${toms}`)
    assert.deepEqual(legs.map(({ service, from }) => `${service} ${from.code}`), ['L1 MUC', 'L2 LNZ'])
    assert.deepEqual(money.history.map(({ what }) => what), ['paid'])
  })
}
