// Test mode: who may pay with test money, what it never mixes with, and how going live ends it.
import { execFileSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'
import { Clock, day as oneDay, removeClockFiles } from '../compat/lib/clock.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'Test mode'

let travellers = 0

async function shopOf(server) {
  await server.start()
  const client = new Client(server.port)
  const token = await client.signIn('buyer')
  const chief = await client.signIn('chief')
  run('staff', 'appoint', 'chief', '--data', server.data)
  const call = (method, path, body, as = token, headers = {}) => client.call(method, `/api/v1/${path}`, { token: as, body, headers, key: randomUUID() })
  const admin = (method, path, body) => call(method, `admin/${path}`, body, chief)
  const departure = async (days) => (await departureOn(client, 'S0', 'S4', day(days))).id
  const leg = async (days, to = 'S2') => ({ departure_id: await departure(days), from: 'S0', to, class: 'second' })
  const hold = async (as = token) => (await client.hold(as, order(await departure(5), 'S0', 'S2', ++travellers))).body
  const pay = (held, method, { as, headers, preview } = {}) => call('POST', `orders/${held.order_id}/payments`, { method, preview }, as, headers)
  const buy = async (method) => (await pay(await hold(), method)).body
  const status = async ({ order_id: id }) => (await call('GET', `orders/${id}`)).body.status
  const change = async (old, days, to) => (await call('POST', `orders/${old.order_id}/changes`, await leg(days, to))).body
  return { client, chief, call, admin, leg, hold, pay, buy, status, change }
}

async function checkMarks(check, shop, what, { order_id: id }, expected) {
  const [ticket] = (await shop.call('GET', `orders/${id}`)).body.tickets
  const listed = (await shop.call('GET', 'orders')).body.orders.find((each) => each.order_id === id)
  const boarding = (await shop.admin('GET', `departures/${ticket.departure_id}/boarding`)).body.tickets
  const pdf = (await shop.call('GET', `orders/${id}/tickets.pdf?lang=en`)).bytes
  const marks = [
    ticket.test,
    listed.tickets[0].test,
    boarding.find((each) => each.ticket_id === ticket.ticket_id).test,
    execFileSync('pdftotext', ['-', '-'], { input: pdf, encoding: 'utf8' }).includes('TEST TICKET'),
  ].map(Boolean)
  check(`${what} is ${expected ? '' : 'not '}marked in the order, the list, the boarding list and the PDF`, marks.every((mark) => mark === expected), marks.join())
}

// Each ride costs 100 yuan.
async function checkFigures(check, shop, what, tickets) {
  const report = (query) => until('the reports', async () => {
    const { body } = await shop.admin('GET', `reports/${query}`)
    return body.up_to_date && body.totals
  })
  const found = [await report('sales'), await report('origin-destination'), (await shop.admin('GET', 'dashboard')).body.sales.today]
  check(what, found.every((each) => each.tickets === tickets && each.revenue.amount === tickets * 10_000), JSON.stringify(found))
}

async function inTestMode(check, shop, server) {
  check('the start warns of the sandbox', /warning .*sandbox/.test(server.output), server.output)
  await shop.admin('PUT', 'balances/buyer', { balance: 1_000_000, was: 0 })
  for (const method of ['sandbox', 'balance']) {
    const paid = await shop.buy(method)
    await checkMarks(check, shop, `a ticket paid by ${method}`, paid, method === 'sandbox')
    await checkMarks(check, shop, 'its free change', await shop.change(paid, 6), method === 'sandbox')
  }
  const [test, real] = [await shop.buy('sandbox'), await shop.buy('balance')]
  await checkFigures(check, shop, 'the figures count only the real tickets', 2)

  const isMix = ({ body }) => body.code === 'test_and_real_money'
  const dearer = await shop.change(real, 6, 'S4')
  check('test money does not pay for the change of a real ticket', isMix(await shop.pay(dearer, 'sandbox')))
  await shop.call('POST', `orders/${dearer.order_id}/cancel`, {})
  const gift = (await shop.admin('POST', 'vouchers', { amount: 3000, reason: 'A late bus' })).body.code
  const partly = await shop.hold()
  await shop.call('POST', `orders/${partly.order_id}/vouchers`, { code: gift })
  check('nor for the rest after a real voucher', isMix(await shop.pay(partly, 'sandbox')))
  await shop.call('POST', `orders/${partly.order_id}/cancel`, {})

  const credited = (await shop.buy('sandbox')).order_id
  await shop.call('POST', `orders/${credited}/refunds`, { as_credit: true })
  const { code } = (await shop.call('GET', `orders/${credited}/voucher`)).body
  const pending = await shop.change(test, 6, 'S4')
  check('real money does not pay for the change of a test ticket', isMix(await shop.pay(pending, 'balance')))
  return { test, real, pending, code }
}

async function goLive(check, shop, { test, real, pending, code }) {
  const listed = (await shop.admin('GET', 'test-sales')).body
  check('the test tickets and the pending change are listed', listed.tickets === 2 && listed.order_count === 3, JSON.stringify(listed))
  await shop.admin('PUT', 'connections/sandbox', { values: { enabled: 'false' } })
  const statuses = [await shop.status(test), await shop.status(pending), await shop.status(real)].join()
  check('going live ends them, and not the real ticket', statuses === 'REFUNDED,CANCELLED,TICKETED', statuses)
  const { tickets } = (await shop.admin('GET', `departures/${real.tickets[0].departure_id}/boarding`)).body
  check('which alone is on the boarding list', tickets.map((each) => each.ticket_id).join() === real.tickets[0].ticket_id)
  await checkFigures(check, shop, 'and the figures stay', 2)

  const held = await shop.hold()
  check('an order cannot be paid through the sandbox', (await shop.pay(held, 'sandbox')).body.code === 'unsupported_payment_method')
  const redeemed = await shop.call('POST', `orders/${held.order_id}/vouchers`, { code })
  check("nor with a test ticket's credit", redeemed.body.code === 'test_purchase', redeemed.text)
  check('but from the balance', (await shop.pay(held, 'balance')).body.status === 'TICKETED')
  await shop.admin('PUT', 'connections/sandbox', { values: { enabled: 'true' } })
}

async function checkStranger(check, shop, what, headers) {
  const held = await shop.hold()
  const { methods } = (await shop.call('POST', `orders/${held.order_id}/payment-method-searches`, {}, undefined, headers)).body
  const { body } = await shop.pay(held, 'sandbox', { headers })
  check(`${what} is not offered test money, and cannot use it`, methods.length === 0 && body.code === 'test_payment_not_allowed', JSON.stringify(body))
  await shop.call('POST', `orders/${held.order_id}/cancel`, {})
}

async function behindProxy(check, shop) {
  await checkStranger(check, shop, 'a caller behind a declared proxy', {})
  check('staff can', (await shop.pay(await shop.hold(shop.chief), 'sandbox', { as: shop.chief })).body.status === 'TICKETED')
  const { url, token } = (await shop.admin('POST', 'preview-links')).body
  const held = await shop.hold()
  const extended = `f${token.slice(1)}`
  check('an altered preview token is refused', (await shop.pay(held, 'sandbox', { preview: extended })).body.code === 'test_payment_not_allowed')
  check("a preview link's token pays", url.endsWith(`/#preview=${token}`) && (await shop.pay(held, 'sandbox', { preview: token })).body.status === 'TICKETED')
  return held
}

// Three real tickets and a test ticket have been travelled with.
async function checkPastLoad(check, shop) {
  const tickets = async () => (await shop.admin('GET', `reports/segment-load?from=${day(0)}&until=${day(11)}`)).body.totals.tickets
  const isLeftOut = await until('the orders to settle', async () => (await tickets()) === 3, { seconds: 30 }).catch(() => false)
  check('the load of past departures leaves test tickets out', isLeftOut, `${await tickets()} tickets`)
}

async function withAssumedFares(check, shop) {
  await shop.admin('PUT', 'balances/buyer', { balance: 1_000_000, was: 0 })
  const held = await shop.hold()
  check('real money does not pay an assumed fare', (await shop.pay(held, 'balance')).body.code === 'fares_not_set')
  check('test money does', (await shop.pay(held, 'sandbox')).body.status === 'TICKETED')
  const { checklist } = (await shop.admin('PUT', 'connections/sandbox', { values: { enabled: 'false' } })).body
  check('the checklist asks for fares', checklist.find(({ name }) => name === 'fares').done === false)
  check('and a live shop holds no seat at them', (await shop.hold()).code === 'fares_not_set')
}

export async function drill(check) {
  const folder = newFolder('sandbox')
  async function serve(data, flags, steps, clock) {
    const server = new Server(join(folder, data), ...flags)
    server.env = clock?.environment()
    let shop
    try {
      shop = await shopOf(server)
      return await steps(shop, server)
    } finally {
      shop?.client.close()
      if (server.process) await server.stop()
      if (clock) removeClockFiles(server.process?.pid)
    }
  }
  try {
    importLine(folder, { seats: 100 })
    await serve('data', [], async (shop, server) => {
      await goLive(check, shop, await inTestMode(check, shop, server))
      for (const headers of [{ 'x-forwarded-for': '192.0.2.7' }, { origin: 'https://tickets.example.org' }]) {
        await checkStranger(check, shop, `a caller with ${Object.keys(headers)[0]}`, headers)
      }
    })
    const previewed = await serve('data', ['--proxy', '127.0.0.1'], (shop) => behindProxy(check, shop))
    await serve('data', ['--sandbox', 'off'], async (shop, server) => {
      check('with --sandbox off there is no warning', !server.output.includes('sandbox is on'))
      check('and that start ends the test tickets', (await shop.status(previewed)) === 'REFUNDED')
    })
    await serve('data', ['--sandbox', 'staging', '--proxy', '127.0.0.1'], async (shop) => {
      check('a staging server takes test money from anyone', (await shop.buy('sandbox')).status === 'TICKETED')
      await checkFigures(check, shop, 'and counts it', 4)
    })
    // Orders settle a while after their departures have closed and their keys have expired.
    const clock = new Clock(Date.now() + 30 * oneDay)
    const hasNoKeys = async ({ client }) => /^chepiao_idempotency_keys 0$/m.test((await client.call('GET', '/metrics')).text)
    await serve('data', ['--clock-gap-days', '0'], (shop) => until('the keys to expire', () => hasNoKeys(shop), { seconds: 30 }), clock)
    clock.advance(oneDay)
    await serve('data', ['--clock-gap-days', '0'], (shop) => checkPastLoad(check, shop), clock)

    const feed = join(folder, 'without-fares')
    writeLine(feed, { seats: 100 })
    for (const name of ['rates.csv', 'passengers.csv']) rmSync(join(feed, name))
    run('import', 'native', feed, '--data', join(folder, 'assumed'))
    await serve('assumed', [], (shop) => withAssumedFares(check, shop))
  } finally {
    removeFolder(folder)
  }
}
