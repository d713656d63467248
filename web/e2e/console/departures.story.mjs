// A dispatcher's day: the board, the seat chart, a delay, other coaches and a cancellation, and what the passenger sees of them.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { residentId } from '../people.mjs'
import { delayTrain } from './departures.steps.mjs'

const date = new Date(Date.now() + (8 + 48) * 3_600_000).toISOString().slice(0, 10)

export default async function ({ open, step, t }) {
  const staff = await open({ username: 'staff' })
  const buyer = await open({ username: 'demo' })
  const { page, button, field } = staff
  const d = (key, values) => t(`c.departures.${key}`, values)
  const dialog = page.getByRole('dialog')
  const openTab = (name) => page.getByRole('tab', { name: d(`tabs.${name}`) }).click()

  const { journeys } = await buyer.api('GET', `/journeys?from=北京南&to=上海虹桥&date=${date}`)
  const { departure_id, service: train } = journeys[0].legs[0]
  const { stops } = await buyer.api('GET', `/departures/${departure_id}`)
  async function hold(name, from, to, seat) {
    const legs = [{ departure_id, from: stops.at(from).code, to: stops.at(to).code, class: 'second', seats: [{ coach: '07', seat }] }]
    return buyer.api('POST', '/orders', { legs, passengers: [{ name, document_type: 'resident_id', document_number: residentId() }] })
  }
  const buy = async (...what) => buyer.api('POST', `/orders/${(await hold(...what)).order_id}/payments`, { method: 'sandbox' })
  const through = await buy('Li Hua', 0, -1, '1A')
  await buy('王芳', 0, 1, '1B')
  await buy('张伟', 2, -1, '1B')
  await hold('陈静', 1, 3, '1C')

  async function manage(action) {
    await button(d('more')).click()
    await page.getByRole('menuitem', { name: action }).click()
  }
  async function confirm(action) {
    await button(action, dialog).click()
    await dialog.waitFor({ state: 'detached' })
  }
  async function seeNotice(kind) {
    await buyer.page.goto(`${buyer.url}/orders?show=updates`)
    await visible(buyer.page.getByText(t(`notice.kinds.${kind}`)))
  }

  await step('delays a train, and finds it on the board of a station', async () => {
    await delayTrain(staff, { train, date, minutes: 25 })
    await staff.goto(`/departures?date=${date}`)
    await page.getByRole('combobox', { name: d('board.station') }).fill('北京南')
    await page.keyboard.press('Tab')
    await page.waitForURL(/station=/)
    await staff.inspect('board')
    await field(d('board.state')).selectOption('delayed')
    await visible(page.getByText(d('board.count', { count: 1 }), { exact: true }))
    await page.getByRole('link', { name: train, exact: true }).click()
  })

  await step('shows who sits where, and names on request', async () => {
    await page.getByRole('button', { name: d('chart.coach', { coach: '07' }) }).click()
    const ticket = page.getByRole('grid').getByRole('link', { name: through.reference })
    assert.equal(await ticket.getAttribute('href'), `/console/orders/${through.order_id}`)
    assert.doesNotMatch(await page.getByRole('grid').innerText(), /Li Hua/)
    await button(d('names.show')).click()
    await visible(ticket.filter({ hasText: 'Li Hua' }))
  })

  await step('blocks seats by keyboard, leaving out one that is sold, and releases them', async () => {
    await field(d('block.from')).selectOption({ index: 3 })
    await field(d('chart.selectSeat', { seat: '1A' })).focus()
    for (const key of ['ArrowDown', 'Space', 'ArrowRight', 'ArrowDown', 'ArrowDown', 'Shift+Space']) await page.keyboard.press(key)
    await visible(page.getByText(d('block.selected', { count: 3 })))
    await button(d('block.block')).click()
    const blocked = page.getByRole('listitem').filter({ hasText: '1C 1D' })
    await visible(blocked)
    await field(d('chart.selectSeat', { seat: '2A' })).check()
    await staff.inspect('chart')
    await button(d('block.release'), blocked).click()
    await blocked.waitFor({ state: 'detached' })
  })

  await step('sets a platform, and closes and reopens sales', async () => {
    await openTab('stops')
    await page.getByRole('row').nth(2).getByRole('button').click()
    await page.getByRole('menuitem', { name: d('announce.platform') }).click()
    await field(d('platform'), dialog).fill('7B')
    await confirm(d('announce.publish'))
    await visible(page.getByRole('row').nth(2).filter({ hasText: '7B' }))
    await manage(d('sales.close'))
    await confirm(d('sales.close'))
    await visible(page.getByRole('main').getByText(d('board.states.sales_closed'), { exact: true }))
    await staff.inspect('stops')
    await manage(d('sales.open'))
    await confirm(d('sales.open'))
  })

  await step('lists who boards, and downloads the manifest', async () => {
    await openTab('passengers')
    await visible(page.getByText(d('boarding.count', { count: 0, all: 3 })))
    await staff.inspect('boarding')
    await button(d('manifest.title')).click()
    await field(d('manifest.names')).check()
    const [file] = await Promise.all([page.waitForEvent('download'), confirm(d('manifest.download'))])
    assert.equal(file.suggestedFilename(), `manifest-${train}-${date}.pdf`)
    for (const [tab, empty] of [['waitlist', 'waitlist.empty'], ['quota', 'quota.none']]) {
      await openTab(tab)
      await visible(page.getByText(d(empty)))
    }
  })

  await step('swaps the coaches, and the passenger hears of the new seat', async () => {
    await manage(d('change.restock.title'))
    await field(d('change.formation'), dialog).selectOption('CRH2A')
    await visible(dialog.getByText(d('change.reseated', { passengers: 4, orders: 4 })))
    await confirm(d('change.restock.confirm'))
    await visible(page.getByText('· CRH2A'))
    await seeNotice('reseated')
  })

  await step('shortens the route after showing whom that affects', async () => {
    await manage(d('change.shorten.title'))
    await field(d('change.origin'), dialog).selectOption({ index: 1 })
    await visible(dialog.getByText(d('change.affected', { passengers: 2, orders: 2 })))
    await confirm(d('change.shorten.confirm'))
    await visible(page.getByRole('main').getByText(d('board.states.shortened'), { exact: true }))
  })

  await step('cancels it with a replacement, to which the passenger is moved', async () => {
    await manage(d('change.cancel.title'))
    for (const index of [0, 1, 2]) await dialog.getByRole('button', { name: /\d\d:\d\d/ }).nth(index).click()
    await visible(dialog.getByText(d('change.affected', { passengers: 2, orders: 2 })))
    await staff.inspect('cancel')
    await confirm(d('change.cancel.confirm'))
    await visible(page.getByRole('main').getByText(d('board.states.cancelled'), { exact: true }))
    await seeNotice('moved')
  })

  await step('adds an extra departure, and shifts it', async () => {
    const leaves = async () => (await buyer.api('GET', `/journeys?from=北京南&to=上海虹桥&date=${date}`)).journeys.find(({ legs }) => legs[0].service === `${train}A`).legs[0].departs_at
    const minutesLater = async () => (Date.parse(await leaves()) - Date.parse(journeys[0].legs[0].departs_at)) / 60_000
    for (const [what, minutes, total] of [['copy', '40', 40], ['shift', '-15', 25]]) {
      await manage(d(`reschedule.${what}.title`))
      await dialog.getByRole('textbox').first().fill(minutes)
      await staff.inspect(what)
      await confirm(d(`reschedule.${what}.confirm`))
      await visible(page.getByRole('heading', { level: 1, name: `${train}A ·` }))
      assert.equal(await minutesLater(), total)
    }
  })
}
