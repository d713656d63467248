// The price tester against real sales, the fare matrix, and the operator's settings with their history.
import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual as same } from 'node:util'
import { Client, day, departureOn, order, traveller } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'pricing: the price tester agrees with real sales, and settings change in one step'

const catalog = '/api/v1/admin/catalog'
const shown = (answer) => `${answer.status} ${answer.text}`

class Office {
  constructor(folder) {
    this.folder = folder
    this.server = new Server(join(folder, 'data'), '--passengers-per-order', '7')
  }

  async start() {
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
  }

  call(method, path, body, headers) {
    return this.client.call(method, path.startsWith('/api') ? path : catalog + path, { token: this.token, key: randomUUID(), body, headers })
  }

  async draft() {
    return (await this.call('POST', '/drafts', { name: 'Prices' })).body.id
  }

  async put(draft, path, body) {
    const { etag } = (await this.call('GET', `/drafts/${draft}/${path}`)).headers
    return this.call('PUT', `/drafts/${draft}/${path}`, body, etag && { 'if-match': etag })
  }

  async activate(draft) {
    return this.call('POST', `/drafts/${draft}/activation`, { revision: (await this.call('GET', `/drafts/${draft}`)).body.revision })
  }

  test(draft, more = {}) {
    return this.call('GET', `/drafts/${draft}/price-test?${new URLSearchParams({ service: 'X1', from: 'S0', to: 'S2', class: 'second', date: day(4), ...more })}`)
  }

  change(values, more = {}, headers) {
    return this.call('PATCH', '/settings', { values, ...more }, headers)
  }

  async settings() {
    return Object.fromEntries((await this.call('GET', '/settings')).body.settings.map((setting) => [setting.name, setting]))
  }
}

const fareRules = {
  multiplier: [
    { group: 'season', name: '旺季', permille: 1250, classes: ['second'], travel: [{ from: day(4), until: day(4) }] },
    { group: 'load', permille: 2000, load_permille: { from: 800 } },
  ],
  executed: { cap_percent: 150 },
  passenger_rule: [{ type: 'child', base: 'executed', percent: 40 }],
}

async function priceTester(check, office) {
  const before = await office.test('in-force', { service: 'ｘ1' })
  check('a distance rate is explained, for a train number as people type it', before.body.draft === null &&
    same(before.body.in_force.ticket?.steps, [{ step: 'rate', amount: 10_000, kind: null, minor_per_1000_km: 100_000, minimum: 100, rounding_step: 50 }]), shown(before))

  const draft = await office.draft()
  await office.put(draft, 'fares/S0,S2,second', { amount: 8000 })
  await office.put(draft, 'discounts/student', { percent: 75 })
  const saved = await office.put(draft, 'fare-rules', fareRules)
  check('multipliers can be drafted', saved.body.multiplier?.[0].name === '旺季', shown(saved))
  for (const [field, wrong] of [['multiplier[0].permille', { permille: 9000 }], ['multiplier[0].classes[0]', { permille: 1, classes: ['secnd'] }]]) {
    const refused = await office.put(draft, 'fare-rules', { multiplier: [{ group: 'g', ...wrong }] })
    check(`a wrong ${field} is refused at that field`, refused.status === 422 && refused.body.field === field, shown(refused))
  }

  const stepsOf = async (more) => (await office.test(draft, more)).body.draft.ticket.steps.map(({ step, amount }) => `${step} ${amount}`).join(', ')
  const student = await stepsOf({ type: 'student' })
  check('a discount follows the fare and its multiplier', student === 'fare 8000, multipliers 10000, discount 7500', student)
  const crowded = await stepsOf({ type: 'child', load_permille: 900 })
  check('groups are multiplied, capped, and then a passenger rule applies', crowded === 'fare 8000, multipliers 20000, cap 12000, passenger_rule 4800', crowded)
  const late = (await office.test(draft, { minutes_before: 90 })).body
  check('the fees are those of the given time, and the version in force is priced beside the draft', late.draft.ticket.refund.fee === 2000 && late.draft.ticket.change.fee === 1200 + 400 &&
    late.in_force.ticket.steps[0].step === 'rate', JSON.stringify(late))
  const gone = (await office.test(draft, { minutes_before: -1 })).body.draft.ticket
  check('after departure there is no refund', gone.refund.refusal === 'not_refundable', JSON.stringify(gone))
  for (const [refusal, more] of [['not_served', { from: 'S2', to: 'S0' }], ['no_class', { class: 'first' }], ['unknown_service', { service: 'Y9' }]]) {
    const answer = await office.test(draft, more)
    check(`a journey without a ticket says ${refusal}`, answer.body.draft?.refusal === refusal, shown(answer))
  }
  const badDate = await office.test(draft, { date: '2027-02-30' })
  check('a bad date is refused at its field', badDate.status === 422 && badDate.body.field === 'date', shown(badDate))

  const matrix = await office.call('GET', `/drafts/${draft}/services/X1/fares`)
  const prices = matrix.body.prices?.map(({ from, to, source, amount }) => `${from}-${to} ${source} ${amount}`)
  check('the matrix has each journey with the source of its price', same(prices, ['S0-S1 rate 5000', 'S0-S2 fare 8000', 'S1-S2 rate 5000']) &&
    matrix.body.fares.length === 1 && matrix.body.fares[0].edit === 'added', shown(matrix))

  const { ticket } = (await office.test(draft, { type: 'student' })).body.draft
  const activated = await office.activate(draft)
  const departure = async (offset) => (await departureOn(office.client, 'S0', 'S2', day(offset))).id
  const held = await office.client.hold(office.token, { ...order(await departure(4), 'S0', 'S2', 1), passengers: [{ ...traveller(1), type: 'student' }] })
  const paid = await office.client.pay(office.token, held.body.order_id)
  check('the real sale costs what the tester said', paid.body.total?.amount === ticket.price, `${shown(activated)} ${shown(held)} ${shown(paid)}`)
  const refund = await office.call('POST', `/api/v1/orders/${held.body.order_id}/refund-quotes`, {})
  check('and so does its refund', ticket.refund.fee > 0 && refund.body.fee?.amount === ticket.refund.fee, `${shown(refund)} ${JSON.stringify(ticket.refund)}`)
  const change = await office.call('POST', `/api/v1/orders/${held.body.order_id}/change-quotes`, { departure_id: await departure(5), from: 'S0', to: 'S2', class: 'second' })
  check('and its change to a cheaper day', ticket.change.to_pay < 0 && change.body.to_pay?.amount - change.body.to_return?.amount === ticket.change.to_pay, `${shown(change)} ${JSON.stringify(ticket.change)}`)
}

async function products(check, office) {
  const draft = await office.draft()
  const terms = { name: 'Saver', valid_from: day(0), products: ['saver'], change: { times: 'any', tiers: [{ percent: 25, base: 'old' }] } }
  const edits = [
    ['passenger-types', 'senior', { name_en: 'Senior', percent: 70 }],
    ['products', 'basic', { default: true }],
    ['products', 'flex', { default: true, amount: 500 }],
    ['products', 'saver', { percent: 50, travel_until: day(5) }],
    ['rule-sets', '40', terms],
  ]
  const saved = await office.call('POST', `/drafts/${draft}/edits`, { edits: edits.map(([collection, key, value]) => ({ collection, key, value })) })
  const defaults = async () => (await office.call('GET', `/drafts/${draft}/products`)).body.items.filter((each) => each.default).map(({ code }) => code)
  check('a new default fare replaces the one before', same(await defaults(), ['flex']), shown(saved))
  await office.put(draft, 'products/basic', { default: true })
  check('also in a single edit', same(await defaults(), ['basic']), JSON.stringify(await defaults()))
  await office.put(draft, 'products/flex', { default: true, amount: 500 })

  const question = { type: 'senior', product: 'saver' }
  const tested = (await office.test(draft, question)).body
  const { ticket } = tested.draft
  check('the tester shows the passenger type and the fare, which the version in force lacks', tested.in_force.refusal === 'unknown_product' &&
    same(ticket.steps.slice(-2).map(({ step, amount }) => `${step} ${amount}`), ['discount 7000', 'product 3500']), JSON.stringify(tested))
  check("and uses the fare's own terms", ticket.rule_set.id === 40 && ticket.refund.refusal === 'not_refundable' && ticket.change.fee === 875, JSON.stringify(ticket))
  const late = await office.test(draft, { ...question, date: day(6) })
  check('a fare that is not sold for the day is refused', late.body.draft.refusal === 'product_not_offered', shown(late))
  const unknown = await office.test(draft, { type: 'junior' })
  check('so is a type that no catalog has', unknown.status === 422 && unknown.body.field === 'type', shown(unknown))

  const toFlex = (await office.test(draft, { ...question, change_date: day(6) })).body.draft.ticket.change
  const activated = await office.activate(draft)
  const departure = async (offset) => (await departureOn(office.client, 'S0', 'S2', day(offset))).id
  const legs = [{ departure_id: await departure(4), from: 'S0', to: 'S2', class: 'second', product: 'saver' }]
  const held = await office.client.hold(office.token, { legs, passengers: [{ ...traveller(2), type: 'senior' }] })
  const paid = await office.client.pay(office.token, held.body.order_id)
  check('a senior pays for the fare what the tester said', paid.body.total?.amount === ticket.price, `${shown(activated)} ${shown(held)} ${shown(paid)}`)
  for (const [offset, expected] of [[5, ticket.change], [6, toFlex]]) {
    const change = await office.call('POST', `/api/v1/orders/${held.body.order_id}/change-quotes`, { departure_id: await departure(offset), from: 'S0', to: 'S2', class: 'second' })
    const toPay = change.body.to_pay?.amount - change.body.to_return?.amount
    check(`and for a change to day ${offset}`, toPay === expected.to_pay, `${shown(change)} ${JSON.stringify(expected)}`)
  }
  const { difference } = (await office.call('GET', `/versions/${activated.body.version.number}/difference`)).body
  check('the history names the products and the type', difference.products.added === 3 && difference.passenger_types.items[0].name_en === 'Senior', JSON.stringify(difference))
}

async function settings(check, office) {
  const described = await office.settings()
  const { value, effective, overridden_by: flag } = described['passengers-per-order']
  check('a flag that overrides a setting is named, with its value', value === 5 && effective === 7 && flag === '--passengers-per-order', JSON.stringify(described['passengers-per-order']))
  const numbers = Object.values(described).filter(({ type }) => type === 'integer')
  const wrong = []
  for (const { name, min, max } of numbers) {
    for (const [number, status] of [[min - 1, 422], [min, 200], [max, 200], [max + 1, 422]]) {
      const answer = await office.change({ [name]: number }, { dry_run: true })
      if (answer.status !== status || (status === 422 && answer.body.field !== name)) wrong.push(`${name} ${number}: ${shown(answer)}`)
    }
  }
  check('the bounds that are shown are those that are enforced', numbers.length >= 14 && wrong.length === 0, wrong.join('\n'))

  const draft = await office.draft()
  await office.put(draft, 'fares/S0,S2,second', { amount: 1 })
  const { etag } = (await office.call('GET', '/settings')).body
  const values = { name: '山海 "Coast" <b>', 'hold-seconds': '９００', 'seller-country': 'de', 'tax-rates': [{ from: '2026/1/1', permille: 70 }] }
  const saved = await office.change(values, { comment: '延长支付时限' }, { 'if-match': etag })
  const shop = (await office.call('GET', '/api/v1/settings')).body
  check('settings are in force at once, as a version', saved.body.version?.source === 'settings' && shop.hold_seconds === 900 && shop.operator_name === values.name, `${shown(saved)} ${JSON.stringify(shop)}`)
  const fare = (await office.test(draft)).body
  check('an open draft is neither activated nor lost', fare.in_force.ticket.steps[0].amount === 8000 && fare.draft.ticket.steps[0].amount === 1, JSON.stringify(fare))
  const repeated = await office.change(values)
  check('the same values make no second version', repeated.status === 200 && repeated.body.version === null, shown(repeated))
  const stale = await office.change({ 'presale-days': 9 }, {}, { 'if-match': etag })
  check('a change from an outdated page is refused', stale.status === 412, shown(stale))
  const bad = [['currency', 'EUR'], ['zone', 'Mars/Olympus'], ['name', ' '], ['children', 'maybe'], ['seller-country', 'XQ'], ['hold-second', 5], ['presale-days', 1.5]]
  for (const [name, given] of bad) {
    const answer = await office.change({ 'delay-notice-minutes': 9, [name]: given })
    check(`${name} = ${given} is refused at its field in both languages`, answer.status === 422 && answer.body.field === name && /[一-鿿]/.test(answer.body.detail_zh), shown(answer))
  }
  check('and nothing of a refused change is kept', (await office.settings())['delay-notice-minutes'].value === 5)
}

async function history(check, office) {
  await office.server.stop()
  writeFileSync(join(office.folder, 'feed', 'selling.toml'), 'presale-days = 30\n')
  run('import', 'native', join(office.folder, 'feed'), '--data', office.server.data)
  await office.start()
  const [imported, saved] = (await office.call('GET', '/settings/history')).body.entries
  check('the history has who changed what', saved.author === 'planner' && saved.comment === '延长支付时限' &&
    same(saved.changes.find(({ name }) => name === 'hold-seconds'), { name: 'hold-seconds', before: 600, after: 900 }), JSON.stringify(saved))
  check('and what an import changed while the server was stopped', imported.source === 'import' && imported.author === null &&
    same(imported.changes.find(({ name }) => name === 'presale-days'), { name: 'presale-days', before: 15, after: 30 }), JSON.stringify(imported))

  for (let minutes = 10; minutes < 61; ++minutes) await office.change({ 'connection-minutes': minutes })
  await office.change({ 'connection-minutes': null })
  const first = (await office.call('GET', '/settings/history')).body
  const rest = (await office.call('GET', `/settings/history?cursor=${first.next_cursor}`)).body
  const pruned = await office.call('GET', `/versions/${saved.version}`)
  check('null restores a default', same(first.entries[0].changes, [{ name: 'connection-minutes', before: 60, after: 5 }]), JSON.stringify(first.entries[0]))
  check('the history outlasts the versions', pruned.status === 404 && rest.next_cursor === null && rest.entries.some((entry) => same(entry, saved)), `${shown(pruned)} ${JSON.stringify(rest)}`)
}

export async function drill(check) {
  const folder = newFolder('pricing')
  const office = new Office(folder)
  try {
    importLine(folder, { seats: 100, stations: 3 })
    await office.start()
    office.token = await office.client.signIn('planner')
    run('staff', 'appoint', 'planner', '--data', office.server.data)
    for (const part of [priceTester, products, settings, history]) await part(check, office)
  } finally {
    office.client?.close()
    if (office.server.process) await office.server.stop()
    removeFolder(folder)
  }
}
