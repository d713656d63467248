// A promo code under a race, across a crash, and against guessing.
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'promo-codes: 1,000 buyers race for a code with 100 uses'

const buyers = 1000
const fare = 20_000
const codes = '/api/v1/admin/promo-codes'
const spellings = ['RACE-100', 'race-100', ' Race - 100 ', 'ＲＡＣＥ－１００']

export async function drill(check, { short }) {
  const folder = newFolder('promo-codes')
  const data = `${folder}/data`
  importLine(folder, { seats: 1200 })
  const server = new Server(data, '--unpaid-orders-per-account', '1000', '--open-orders-per-account', '1000')
  await server.start()
  const client = new Client(server.port, buyers)
  try {
    await race(check, { client, server, data, accounts: short ? 5 : buyers })
  } finally {
    client.close()
    await server.stop()
  }
  const verified = server.verify()
  check('the journal verifies', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}

// Password hashing is slow, so in the short form the buyers share a few accounts.
async function race(check, { client, server, data, accounts }) {
  const staff = await client.signIn('marketing')
  run('staff', 'appoint', 'marketing', '--data', data)
  const tokens = []
  for (let i = 0; i < accounts; ++i) tokens.push(await client.signIn(`buyer${i}`))
  const admin = (method, path, body) => client.call(method, codes + path, { token: staff, body })
  const listed = async () => (await admin('GET', '?q=race')).body.promo_codes[0]
  const departure = await departureOn(client, 'S0', 'S4', day(1))
  const tokenOf = (i) => tokens[i % accounts]
  const bodyOf = (i, promo_code = spellings[i % spellings.length]) => ({ ...order(departure.id, 'S0', 'S4', i), promo_code })
  const buy = (i, code) => client.hold(tokenOf(i), bodyOf(i, code), `buy-${i}`)
  const quote = (i, code) => client.call('POST', '/api/v1/order-quotes', { token: tokenOf(i), body: bodyOf(i, code) })
  const everybody = () => Promise.all(Array.from({ length: buyers }, (_, i) => buy(i)))
  const winnersOf = (answers) => answers.flatMap(({ status, body }, i) => (status === 201 ? [{ i, ...body }] : []))
  const usedUp = (answers) => answers.filter(({ body }) => body.code === 'promo_code_used_up' && body.field === 'promo_code').length

  const terms = { percent_off: 25, max_uses: 100 }
  const created = await admin('POST', '', { code: 'race-100', ...terms })
  check('staff creates the code', created.status === 201 && created.body.code === 'RACE-100' && created.body.status === 'active', created.text)
  const invalid = [[{ percent_off: 10, amount_off: 5 }, 'percent_off'], [{ ...terms, max_uses: 0 }, 'max_uses'], [{ ...terms, valid_from: 'soon' }, 'valid_from'], [{ ...terms, code: '春运' }, 'code']]
  for (const [body, field] of invalid) {
    const refused = await admin('POST', '', { code: 'OTHER', ...body })
    check(`a wrong ${field} is refused`, refused.status === 422 && refused.body.field === field, refused.text)
  }
  const quoted = await quote(0)
  check('a quote shows the discount', quoted.body.discount?.amount === fare / 4 && quoted.body.total.amount === fare * 0.75, quoted.text)
  const withoutCode = await client.hold(tokenOf(0), { ...bodyOf(0, ''), quote: quoted.body.quote })
  check('it is no quote for the order without the code', withoutCode.body.code === 'quote_invalid', withoutCode.text)

  const answers = await everybody()
  const winners = winnersOf(answers)
  check('exactly 100 get it, and 900 are told that it is used up', winners.length === 100 && usedUp(answers) === 900, `${winners.length} and ${usedUp(answers)}`)
  check('each of them owes 25% less', winners.every((each) => each.promo_code === 'RACE-100' && each.discount.amount === fare / 4 && each.due.amount === fare * 0.75))
  check('the others hold no seat', (await departureOn(client, 'S0', 'S4', day(1))).available === 1100)
  await Promise.all(winners.slice(0, 60).map(({ i, order_id }) => client.pay(tokenOf(i), order_id)))

  await server.kill()
  client.close()
  await server.start()
  const recovered = await listed()
  check('after kill -9 it has 100 uses, 40 of them unpaid', recovered.uses === 100 && recovered.unpaid_uses === 40 && recovered.status === 'used_up', JSON.stringify(recovered))
  const again = await everybody()
  const ids = (all) => all.map(({ order_id }) => order_id).join()
  check('when all try again, the same 100 have it', ids(winnersOf(again)) === ids(winners) && usedUp(again) === 900)

  const last = winners.at(-1)
  await client.call('POST', `/api/v1/orders/${last.order_id}/cancel`, { token: tokenOf(last.i), key: 'cancel' })
  const next = await Promise.all(Array.from({ length: 20 }, (_, i) => buy(buyers + i)))
  check('a cancelled order frees one use', winnersOf(next).length === 1 && usedUp(next) === 19)

  await server.stop()
  client.close()
  await server.start()
  check('after a restart from the snapshot it has 100 uses', (await listed()).uses === 100)
  const stored = (await client.call('GET', '/api/v1/orders?limit=100', { token: tokenOf(last.i) })).body.orders.find(({ order_id }) => order_id === last.order_id)
  check('the list of orders shows the code', stored?.promo_code === 'RACE-100' && stored.discount.amount === fare / 4, JSON.stringify(stored))

  await admin('PUT', '/RACE-100', { amount_off: 2 * fare, max_uses: 200 })
  const free = await buy(2000)
  const paid = await client.call('POST', `/api/v1/orders/${free.body.order_id}/payments`, { token: tokenOf(2000), body: { method: 'balance' }, key: 'free' })
  check('an order of zero is ticketed without money', free.body.total?.amount === 0 && paid.body.status === 'TICKETED', free.text + paid.text)
  await admin('POST', '/RACE-100/disable')
  check('a code that is switched off is refused', (await buy(2001)).body.code === 'promo_code_not_valid_now')
  await admin('POST', '/RACE-100/enable')

  const guesses = await Promise.all(Array.from({ length: 30 }, (_, n) => quote(0, `GUESS${n}`)))
  const unknown = guesses.filter(({ body }) => body.code === 'unknown_promo_code').length
  // Each minute allows one more.
  check('of 30 guesses at once, about 10 are answered', unknown >= 10 && unknown <= 12 && guesses.filter(({ status }) => status === 429).length === 30 - unknown, `${unknown}`)
  const right = await buy(3 * buyers)
  check('then the right code is refused too', right.status === 429 && Number(right.headers['retry-after']) > 0, right.text)
  check('but not for others, nor an order without a code', (await quote(1)).status === 200 && (await buy(3 * buyers, '')).status === 201)
}
