// Orders as a buyer's program sees them: children after a refund or change, amounts due, saved
// travellers, repeated headers, error texts, capped lists and --unguarded.
import { isUtf8 } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { appendFileSync } from 'node:fs'
import { Client, day, departureOn, traveller } from './client.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'orders: children keep their adult, lists are right, and bad input gets a clear error'

const child = (n, more) => ({ ...traveller(n), type: 'child', ...more })

async function buyer(client, name) {
  const token = await client.signIn(name)
  const get = async (path) => (await client.call('GET', `/api/v1/${path}`, { token })).body
  const post = (path, body, headers) => client.call('POST', `/api/v1/${path}`, { body, token, key: randomUUID(), headers })
  const leg = async (days, to = 'S4') => ({ departure_id: (await departureOn(client, 'S0', to, day(days))).id, from: 'S0', to, class: 'second' })
  const hold = async (on, passengers) => (await post('orders', { legs: [on], passengers })).body
  const buy = async (on, passengers) => (await client.pay(token, (await hold(on, passengers)).order_id)).body
  return { get, post, leg, hold, buy }
}

async function children(check, { post, leg, buy }) {
  await buy(await leg(9), [traveller(1)])
  for (const [kind, young] of [['child', child(3)], ['lap child', child(3, { on_lap: true })]]) {
    const { order_id, tickets } = await buy(await leg(9), [traveller(2), young])
    const adult = { ticket_ids: [tickets[0].ticket_id] }
    const change = { ...adult, ...(await leg(10)) }
    for (const [step, body] of [['refund-quotes', adult], ['change-quotes', change], ['refunds', adult], ['changes', change]]) {
      const answer = await post(`orders/${order_id}/${step}`, body)
      check(`${step}: the only adult may not leave a ${kind}`, answer.status === 422 && answer.body.code === 'child_alone', answer.text)
    }
    const both = await post(`orders/${order_id}/refunds`, {})
    check(`adult and ${kind} are refunded together`, both.body.status === 'REFUNDED', both.text)
  }
  const { order_id, tickets } = await buy(await leg(9), [traveller(4), traveller(5), child(6, { on_lap: true }), child(7, { on_lap: true })])
  const answer = await post(`orders/${order_id}/refunds`, { ticket_ids: [tickets[0].ticket_id] })
  check('one adult is not left with two lap children', answer.body.code === 'too_many_lap_children', answer.text)
}

async function amountsDue(check, { get, post, leg, hold, buy }) {
  const listed = async (what, order) => {
    const { due } = (await get('orders')).orders.find(({ order_id }) => order_id === order.order_id)
    check(`the list shows what is due for ${what}`, order.due.amount > 0 && due.amount === order.due.amount, JSON.stringify([due, order.due]))
  }
  await listed('a hold', await hold(await leg(9), [traveller(11)]))
  const short = await buy(await leg(9, 'S1'), [traveller(12)])
  await listed('a change', (await post(`orders/${short.order_id}/changes`, await leg(9))).body)
}

async function travellers(check, { get, post, leg, buy }) {
  const named = (name) => ({ ...traveller(21), name })
  const names = async () => (await get('me/travellers')).travellers.map(({ name }) => name).join()
  const order = await buy(await leg(9), [named('Frist Typo')])
  for (const name of ['Secnod Typo', 'Right Name', 'Frist Typo']) {
    const saved = await post('me/travellers?replace=true', named(name))
    check(`a traveller is corrected to ${name}`, saved.status === 201 && (await names()) === name, await names())
  }
  const other = await post('me/travellers', named('Right Name'))
  check('but not replaced unasked', other.body.code === 'traveller_exists' && (await names()) === 'Frist Typo', other.text)
  await post('me/travellers?replace=true', named('Right Name'))
  check('a sold ticket keeps its name', (await get(`orders/${order.order_id}`)).tickets[0].passenger.name === 'Frist Typo')
}

async function badInput(check, { post, leg }) {
  const body = { legs: [await leg(9)], passengers: [traveller(31)] }
  const repeated = { 'idempotency-key': ['a', 'b'], 'content-type': ['application/json', 'text/plain'], 'device-id': ['a', 'b'] }
  for (const [name, values] of Object.entries(repeated)) {
    const answer = await post('orders', body, { [name]: values })
    check(`two values of ${name} are refused`, answer.status === 400 && answer.body.code === 'conflicting_headers' && answer.body.field === name, answer.text)
  }
  check('the same key twice is accepted', (await post('orders', body, { 'idempotency-key': ['c', 'c'] })).status === 201)
  const unknown = await post('orders', { ['票'.repeat(30)]: 1 })
  check('a long field name is cut between characters', isUtf8(unknown.bytes) && unknown.body.field === '票'.repeat(21), unknown.text)
}

async function cappedLists(check, { get }) {
  const [some, all] = [await get('stations?limit=4'), await get('stations?limit=5')]
  check('the station list says when it is cut', some.stations.length === 4 && some.more === true && all.more === false)
}

async function unguarded(check, client) {
  const statuses = async (times, call) => {
    const seen = new Set()
    for (let n = 0; n < times; ++n) seen.add((await call(n)).status)
    return [...seen].join()
  }
  const signUp = (n) => client.call('POST', '/api/v1/accounts', { body: { username: `user${n}`, password: 'drill-password-1', email: `user${n}@example.org` }, key: `user${n}` })
  const signUps = await statuses(65, signUp)
  check('--unguarded does not limit sign-ups by address', signUps === '201', signUps)
  const devices = await statuses(30, () => client.call('POST', '/api/v1/device-sign-ins'))
  check('--unguarded does not limit device sign-ins by address', devices === '201', devices)
}

export async function drill(check) {
  const folder = newFolder('orders')
  writeLine(`${folder}/feed`, { seats: 100 })
  appendFileSync(`${folder}/feed/passengers.csv`, 'child,50\n')
  const imported = run('import', 'native', `${folder}/feed`, '--data', `${folder}/data`)
  if (imported.code !== 0) throw new Error(`import failed: ${imported.err}`)
  const server = new Server(`${folder}/data`, '--unpaid-orders-per-account', '9')
  await server.start()
  const client = new Client(server.port)
  try {
    for (const part of [children, amountsDue, travellers, badInput, cappedLists]) await part(check, await buyer(client, part.name.toLowerCase()))
    await unguarded(check, client)
  } finally {
    client.close()
    await server.stop()
  }
  check('the journal verifies', server.verify().clean)
  removeFolder(folder)
}
