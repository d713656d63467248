// The booking page: terms, the seat map, standing tickets, waitlists, races for a seat and server restarts.
import assert from 'node:assert/strict'
import { visible } from '../browser.mjs'
import { signInToApi } from '../console/harness.mjs'
import { enterPassenger, openBooking, placedOrder } from './booking.steps.mjs'

// Without these limits, nothing but the idempotency key prevents a second order.
export const server = { flags: ['--unpaid-orders-per-account', '20', '--documents', 'any'] }

export default async function ({ step, open, server, t, language }) {
  const options = { serviceWorkers: 'block' }
  const buyer = await open({ username: 'demo', options })
  const rival = await open({ username: 'demo2', options })
  const staff = (await signInToApi(server.url, 'staff')).api
  const { page, button, api } = buyer
  const { today } = await api('GET', '/settings')
  const day = (offset) => new Date(Date.parse(today) + offset * 86_400_000).toISOString().slice(0, 10)
  const yuan = ({ amount }) => `¥${amount % 100 ? (amount / 100).toFixed(2) : amount / 100}`
  const submit = (person) => person.button(t('booking.hold')).click()
  const seat = (person, label) => person.page.locator(`[data-seat="${label}"]`)
  const focusedSeat = () => page.evaluate(() => document.activeElement.dataset.seat)

  async function sellOut(date, service, ...classCodes) {
    const { journeys } = await api('GET', `/journeys?from=VNP&to=AOH&date=${date}`)
    const id = journeys.find(({ legs }) => legs[0].service === service).legs[0].departure_id
    const { coaches } = await api('GET', `/departures/${id}`)
    const seats = coaches.filter(({ classes }) => classes.some((code) => classCodes.includes(code))).map(({ number }) => ({ coach: number }))
    await staff('POST', `/admin/departures/${id}/block`, { seats })
  }

  await step('the terms shown before payment are those of a real refund and a real change', async () => {
    const leg = await openBooking(buyer, { date: day(4), service: 'G1' })
    await buyer.inspect('empty')
    await enterPassenger(buyer, 'Li Hua')
    await visible(page.getByText(t('booking.total'), { exact: true }))
    await page.getByText(t('terms.details')).click()
    const firstRow = (caption) => page.getByRole('table', { name: t(caption) }).getByRole('row').first()
    await visible(firstRow('terms.refunds').getByText('¥'))
    const [refundRow, changeRow] = [await firstRow('terms.refunds').innerText(), await firstRow('terms.changes').innerText()]
    await buyer.inspect('terms')
    await submit(buyer)
    const { order_id: id, tickets } = await placedOrder(buyer)
    await api('POST', `/orders/${id}/payments`, { method: 'sandbox' })

    const ticket_ids = [tickets[0].ticket_id]
    const refund = await api('POST', `/orders/${id}/refund-quotes`, { ticket_ids })
    assert(refund.fee.amount > 0)
    assert(refundRow.includes(t('terms.feeAmount', { amount: yuan(refund.fee) })), refundRow)
    assert.match(refundRow, new RegExp(`\\b${Number(day(2).slice(8))}\\D+07:00`), 'the deadline is 48 hours before 07:00')
    const departure_id = leg.departure_id.replace(/\d{8}$/, day(5).replaceAll('-', ''))
    const change = await api('POST', `/orders/${id}/change-quotes`, { ticket_ids, departure_id, from: 'VNP', to: 'AOH', class: 'second' })
    assert.equal(change.fee.amount, 0)
    assert(changeRow.includes(t('terms.noFee')), changeRow)
  })

  await step('a sold-out class sells a standing ticket', async () => {
    await sellOut(day(6), 'G1', 'second')
    await openBooking(buyer, { date: day(6), service: 'G1' })
    await enterPassenger(buyer, 'Li Hua')
    assert(await page.getByLabel(t('booking.standingChoice')).isChecked())
    await visible(page.getByText(t('booking.total'), { exact: true }))
    await buyer.inspect('standing')
    await submit(buyer)
    assert.deepEqual((await placedOrder(buyer)).tickets.map(({ place }) => place), ['standing'])
  })

  await step('one waitlist request covers several trains, dates and classes', async () => {
    for (const offset of [6, 7, 8, 9]) await sellOut(day(offset), 'G3', 'first')
    await openBooking(buyer, { date: day(6), service: 'G1' })
    await enterPassenger(buyer, 'Wang Fang')
    await page.getByLabel(t('booking.waitlistChoice')).check()
    await button(t('waitlist.add')).click()
    const dialog = page.getByRole('dialog')
    const firstClass = dialog.getByRole('group', { name: 'G3', exact: true }).getByRole('checkbox', { name: language === 'zh' ? '一等座' : 'First class' })
    for (const offset of [6, 7, 8, 9]) {
      await dialog.getByLabel(t('waitlist.date')).selectOption(day(offset))
      await buyer.loaded()
      if (offset === 9) assert(await firstClass.isDisabled(), 'a fourth date is over the limit')
      else await firstClass.check()
      if (offset === 6) await buyer.inspect('alternatives')
    }
    await button(t('waitlist.done')).click()
    await page.getByRole('list', { name: t('waitlist.options') }).getByRole('button').last().click()
    await buyer.field(t('waitlist.cutOff')).selectOption('1d')
    await buyer.inspect('waitlist')
    const summary = await page.getByRole('region', { name: t('booking.summary') }).innerText()
    await button(t('waitlist.submit')).click()
    const { wishes, deposit } = (await placedOrder(buyer)).waits_for
    assert.deepEqual(wishes.map((wish) => [wish.service, wish.departs_at.slice(0, 10), wish.class]), [['G1', day(6), 'second'], ['G3', day(6), 'first'], ['G3', day(7), 'first']])
    assert.equal(Date.parse(wishes[0].departs_at) - Date.parse(wishes[0].ends_at), 86_400_000)
    assert(summary.replaceAll(',', '').includes(yuan(deposit)), summary)
    await buyer.inspect('waitlist-order')
  })

  async function selectSameSeat(label) {
    for (const [index, person] of [buyer, rival].entries()) {
      await openBooking(person, { date: day(10), service: 'G5' })
      await enterPassenger(person, `Passenger ${'AB'[index]}`)
      await person.page.getByLabel(t('seat.choose')).check()
      await seat(person, label).click()
    }
  }

  async function acceptOtherSeat(loser, winningOrder) {
    await loser.button(t('seat.accept', { count: 1 })).click()
    const offered = await loser.page.locator('[data-seat][aria-pressed=true]').getAttribute('data-seat')
    await submit(loser)
    const [[mine], [theirs]] = [(await placedOrder(loser)).tickets, winningOrder.tickets]
    assert.deepEqual([mine.coach, mine.seat], [theirs.coach, offered])
    assert.notEqual(mine.seat, theirs.seat)
  }

  await step('a passenger whose seat is sold is told without doing anything, and offered another', async () => {
    await selectSameSeat('2A')
    await submit(rival)
    const order = await placedOrder(rival)
    await visible(page.getByRole('alert').getByText('2A'))
    await buyer.inspect('seat-lost')
    await acceptOtherSeat(buyer, order)
  })

  await step('of two orders sent for one seat at the same moment, the loser is offered another', async () => {
    await selectSameSeat('5F')
    const arrived = []
    for (const person of [buyer, rival]) {
      await person.page.route('**/api/v1/orders', (route) => arrived.push(route) === 2 && Promise.all(arrived.map((each) => each.continue())), { times: 1 })
    }
    const responses = Promise.all([buyer, rival].map((person) => person.page.waitForResponse('**/api/v1/orders')))
    await Promise.all([submit(buyer), submit(rival)])
    const statuses = (await responses).map((response) => response.status())
    assert.deepEqual([...statuses].sort(), [201, 409])
    const [winner, loser] = statuses[0] === 201 ? [buyer, rival] : [rival, buyer]
    await visible(loser.page.locator('[data-seat-offer]:focus'))
    await acceptOtherSeat(loser, await placedOrder(winner))
  })

  // Runs `interrupt` on a filled-in form, and checks that exactly one order comes of it.
  async function ordersOnce(service, interrupt) {
    const leg = await openBooking(buyer, { date: day(12), service })
    const free = async () => (await api('GET', `/departures/${leg.departure_id}/seats?class=second`)).free
    const before = await free()
    await enterPassenger(buyer, 'Zhao Lei')
    await visible(page.getByText(t('booking.total'), { exact: true }))
    const storedId = await interrupt()
    const order = await placedOrder(buyer)
    if (storedId) assert.equal(order.order_id, storedId)
    assert.equal(await free(), before - 1)
    assert.equal(await page.evaluate(() => sessionStorage.getItem('chepiao.pendingOrder')), null)
  }

  // The server stores the order and is killed before the page hears of it. Repeats fail until `unroute`.
  async function loseResponse() {
    let storedId
    await page.route('**/api/v1/orders', async (route) => {
      if (!storedId) {
        storedId = (await (await route.fetch()).json()).order_id
        await server.program.kill()
      }
      await route.abort()
    })
    await submit(buyer)
    await visible(page.getByText(t('booking.confirmingText')))
    assert(storedId)
    await server.program.start()
    return storedId
  }

  await step('an order sent while the server is down is placed once when it is back', () =>
    ordersOnce('G1', async () => {
      await server.program.stop()
      await submit(buyer)
      await visible(page.getByText(t('booking.confirmingText')))
      await buyer.inspect('unconfirmed')
      await server.program.start()
    }))

  await step('an order whose response was lost in a crash is not placed again', () =>
    ordersOnce('G3', async () => {
      const storedId = await loseResponse()
      await page.unroute('**/api/v1/orders')
      return storedId
    }))

  await step('nor after a reload of the page', () =>
    ordersOnce('G5', async () => {
      const storedId = await loseResponse()
      await page.reload({ waitUntil: 'commit' })
      await visible(page.getByRole('heading', { name: t('booking.confirming') }))
      await page.unroute('**/api/v1/orders')
      return storedId
    }))

  await step('the terms follow the day of sale, and bad parameters are refused', async () => {
    const { journeys } = await api('GET', `/journeys?from=VNP&to=AOH&date=${day(10)}`)
    const path = `/departures/${journeys[0].legs[0].departure_id}/terms`
    const currentFee = async (query) => (await api('GET', path + query)).refunds[0].percent
    assert.deepEqual([await currentFee(''), await currentFee('?sold_at=2019-06-01T00:00:00Z')], [0, 5])
    for (const query of ['prices=-1', 'prices=1,,2', 'sold_at=yesterday']) await assert.rejects(api('GET', `${path}?${query}`), /422/)
  })

  await step('the berth map is one tab stop, worked by arrow keys', async () => {
    await openBooking(buyer, { from: 'BJP', to: 'SHH', date: day(10), service: 'Z281', classCode: 'hard_sleeper' })
    await page.getByLabel(t('seat.choose')).check()
    await visible(page.getByRole('grid'))
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key)
    }
    await press('Tab', 'End', 'Home', 'Tab')
    assert.equal(await focusedSeat(), '1L')
    await press('ArrowUp', 'ArrowRight', 'Enter')
    assert.equal(await seat(buyer, '2M').getAttribute('aria-pressed'), 'true')
    await press('End', 'Home')
    assert.equal(await focusedSeat(), '1M')
    await buyer.inspect('berths')
    await press('Tab')
    assert.equal(await focusedSeat(), undefined)
  })
}
