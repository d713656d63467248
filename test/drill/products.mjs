// Limited extras and a voucher under a race and across a crash, and each kind of product through the API.
import { randomUUID } from 'node:crypto'
import { Client, day } from './client.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'products: 1,000 buyers race for 5 bicycle places and for one voucher'

const buyers = 1000
const network = new URL('../../demo/coach', import.meta.url).pathname
const many = String(buyers)

export async function drill(check, { short }) {
  const folder = newFolder('products')
  const data = `${folder}/data`
  run('import', 'native', network, '--data', data)
  const server = new Server(data, '--unpaid-orders-per-account', many, '--open-orders-per-account', many)
  await server.start()
  const client = new Client(server.port, buyers)
  try {
    const shop = await openShop(client, data, short ? 5 : buyers)
    await raceForBicycles(check, shop, server)
    await raceForVoucher(check, shop, server)
    await changeExtras(check, shop)
    await travelOnPass(check, shop)
    await giveGiftCard(check, shop)
  } finally {
    client.close()
    await server.stop()
  }
  const verified = server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}

// Password hashing is slow, so in the short form the buyers share a few accounts.
async function openShop(client, data, accounts) {
  const staff = await client.signIn('support')
  run('staff', 'appoint', 'support', '--data', data)
  const tokens = []
  for (let i = 0; i < accounts; ++i) tokens.push(await client.signIn(`buyer${i}`))
  const post = (token, path, body, key = randomUUID()) => client.call('POST', `/api/v1/${path}`, { token, body, key })
  const get = async (token, path) => (await client.call('GET', `/api/v1/${path}`, { token })).body
  const legsOn = async (days) =>
    (await get(undefined, `journeys?from=MUC&to=SZG&date=${day(days)}`)).journeys.map(({ legs }) => ({ departure_id: legs[0].departure_id, from: 'MUC', to: 'SZG', class: 'seat' }))
  const pay = async (token, order) => (await client.pay(token, order.order_id)).body
  return { staff, tokenOf: (i) => tokens[i % accounts], post, get, legsOn, pay }
}

const everybody = (ask) => Promise.all(Array.from({ length: buyers }, (_, i) => ask(i)))
const countOf = (answers, code) => answers.filter(({ body }) => body.code === code).length
const bicycle = [{ code: 'bicycle' }]

async function crash(server) {
  await server.kill()
  await server.start()
}

async function raceForBicycles(check, { tokenOf, post, get, legsOn }, server) {
  const [leg] = await legsOn(1)
  const race = () => everybody((i) => post(tokenOf(i), 'orders', { legs: [leg], passengers: [{ name: `Rider ${i}`, extras: bicycle }] }, `bicycle-${i}`))
  const winners = (answers) => answers.filter(({ status }) => status === 201).map(({ body }) => body.order_id).join()
  const answers = await race()
  check('exactly 5 get a bicycle place', winners(answers).split(',').length === 5 && countOf(answers, 'extra_sold_out') === buyers - 5, winners(answers))
  await crash(server)
  check('after kill -9 the same 5 have them', winners(await race()) === winners(answers))
  const { extras } = await get(undefined, `departures/${leg.departure_id}/extras?from=MUC&to=SZG&class=seat`)
  check('none is shown as free', extras.find(({ code }) => code === 'bicycle').available === 0, JSON.stringify(extras))
}

async function raceForVoucher(check, { staff, tokenOf, post, legsOn }, server) {
  const legs = []
  for (let days = 2; legs.length * 40 < buyers; ++days) legs.push(...(await legsOn(days)))
  const held = await everybody((i) => post(tokenOf(i), 'orders', { legs: [legs[i % legs.length]], passengers: [{ name: `Buyer ${i}` }] }))
  const { code } = (await post(staff, 'admin/vouchers', { amount: 500, reason: 'A late coach' })).body
  const typed = [code, code.toLowerCase(), code.replaceAll('-', ' ')]
  const race = () => everybody((i) => post(tokenOf(i), `orders/${held[i].body.order_id}/vouchers`, { code: typed[i % typed.length] }, `voucher-${i}`))
  const spent = (answers) => answers.flatMap(({ status, body }) => (status === 200 ? [body.paid_by_voucher.amount] : []))
  const answers = await race()
  check('the voucher is spent once', spent(answers).join() === '500' && countOf(answers, 'unknown_voucher') === buyers - 1, spent(answers).join())
  await crash(server)
  check('also after kill -9', spent(await race()).join() === '500')
  const winner = answers.findIndex(({ status }) => status === 200)
  const { order_id, total, due } = answers[winner].body
  check('the rest is due', due.amount === total.amount - 500)
  await post(tokenOf(winner), `orders/${order_id}/cancel`, {})
  const balance = await post(tokenOf(0), 'voucher-checks', { code })
  check('it comes back with a cancelled order', balance.body.balance?.amount === 500, balance.text)
  check('its code is not in the log', !server.output.includes(code))
}

async function changeExtras(check, { tokenOf, post, legsOn, pay }) {
  const token = tokenOf(0)
  const [leg] = await legsOn(30)
  const sold = await pay(token, (await post(token, 'orders', { legs: [{ ...leg, product: 'flex' }], passengers: [{ name: 'Ada Example', type: 'senior' }] })).body)
  const [ticket] = sold.tickets
  check('a ticket names its type and fare', ticket.passenger.type === 'senior' && ticket.product.code === 'flex', JSON.stringify(ticket))
  const body = { tickets: [{ ticket_id: ticket.ticket_id, extras: bicycle }] }
  const quote = (await post(token, `orders/${sold.order_id}/extras-quotes`, body)).body
  const added = await pay(token, (await post(token, `orders/${sold.order_id}/extras`, { ...body, quote: quote.quote })).body)
  const [reissued] = added.tickets
  check('a bicycle is added on the same seat at the quoted price', added.replaces.extras_only && reissued.seat === ticket.seat && reissued.extras[0].price.amount === quote.to_pay.amount, JSON.stringify(added))
  const refunded = (await post(token, `orders/${added.order_id}/refunds`, { as_credit: true })).body
  check('both are refunded as credit', refunded.refunded_as_credit?.amount === reissued.price.amount, JSON.stringify(refunded))
}

async function travelOnPass(check, { tokenOf, post, get, legsOn, pay }) {
  const token = tokenOf(1)
  const holder = { name: 'Ben Example' }
  const pass = await pay(token, (await post(token, 'card-orders', { product: 'ten-trips', holder })).body)
  const reserve = async (name) => post(token, 'orders', { legs: [(await legsOn(31))[0]], passengers: [{ name, pass_id: pass.order_id }] })
  check("a pass is not somebody else's", (await reserve('Cem Example')).body.code === 'unknown_pass')
  const ride = await pay(token, (await reserve(holder.name)).body)
  check('its holder reserves at no charge', ride.status === 'TICKETED' && ride.total.amount === 0 && ride.tickets[0].pass.pass_id === pass.order_id, JSON.stringify(ride))
  const { orders } = await get(token, 'passes')
  check('which takes a ride', orders.length === 1 && orders[0].card.rides_used === 1, JSON.stringify(orders))
  await post(token, `orders/${ride.order_id}/refunds`, {})
  const refunded = await post(token, `orders/${pass.order_id}/refunds`, {})
  check('an unused pass is refunded', refunded.body.status === 'REFUNDED' && refunded.body.refunded.amount > 0, refunded.text)
}

async function giveGiftCard(check, { tokenOf, post, get, legsOn, pay }) {
  const [giver, friend] = [tokenOf(2), tokenOf(3)]
  const card = await pay(giver, (await post(giver, 'card-orders', { product: 'gift-50' })).body)
  check("a gift card's code is its buyer's alone", (await get(friend, `orders/${card.order_id}/voucher`)).code === 'unknown_order')
  const { code } = await get(giver, `orders/${card.order_id}/voucher`)
  const held = (await post(friend, 'orders', { legs: [(await legsOn(32))[0]], passengers: [{ name: 'Dana Example' }] })).body
  const paid = await post(friend, `orders/${held.order_id}/vouchers`, { code })
  check('it pays a whole order of anybody', paid.body.status === 'TICKETED', paid.text)
  const guesses = []
  for (let i = 0; i < 12; ++i) guesses.push((await post(friend, 'voucher-checks', { code: `${code.slice(0, -2)}${i}U` })).status)
  check('guessing codes is limited', guesses[0] === 404 && guesses.at(-1) === 429, guesses.join())
}
