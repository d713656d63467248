// Online top-ups against mock providers, with a kill, and the price list, on a server without a timetable.
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Agency } from './agency-office.mjs'
import { mockProviders } from './mock-providers.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'agency-billing: top-ups are credited once and debited when reversed, funds have a limit, and users see their own prices'

const admin = '/api/v1/admin/agency'
const topUps = '/api/v1/agency/top-ups'

async function until(isReady) {
  for (const end = Date.now() + 60_000; Date.now() < end; await sleep(100)) {
    const found = await isReady()
    if (found) return found
  }
  throw new Error('waited for a minute')
}

async function open(server, agency) {
  agency.staff = await agency.client.signIn('head')
  run('staff', 'appoint', 'head', '--data', server.data)
  agency.user = await agency.client.signIn('payer')
  agency.other = await agency.client.signIn('other')
  await agency.told('PUT', `${admin}/members/payer`, { status: 'active' })
  await agency.told('POST', '/api/v1/agency/me', {}, agency.other)
}

async function withoutProviders(check, { agency, begin }) {
  const { methods } = await agency.told('GET', topUps, undefined, agency.user)
  const free = await begin('free', '100', 'sandbox')
  check('the default sandbox cannot fill a balance', methods.length === 0 && free.body.code === 'unsupported_payment_method', free.text)
}

async function refusals(check, { agency, begin }) {
  for (const amount of ['9.99', '50000.01', '10.001', '-10', 'ten']) {
    const { body, text } = await begin(`bad${amount}`, amount)
    check(`${amount} is no amount to top up`, body.code === 'invalid_top_up_amount' && body.field === 'amount', text)
  }
  const others = await Promise.all(['sandbox', 'balance', 'counter', 'wechat_pay'].map((method) => begin(method, '100', method)))
  check('only configured providers are taken', others.every(({ body }) => body.code === 'unsupported_payment_method'))
  check('an applicant cannot top up', (await begin('early', '100', 'stripe', agency.other)).status === 403)
}

async function notified(check, { agency, begin, mock, notify, balance }) {
  const { body: first, text } = await begin('first', '100.50')
  const id = first.top_up_id
  const there = mock.payments.get(id)
  check('Stripe is asked for the amount, and leads back to billing', there?.fen === 10_050 && there.back.endsWith(`/agency/billing?top_up=${id}`) && first.way.kind === 'page', text)
  check('the same key gives the same top-up', (await begin('first', '100.5')).body.top_up_id === id)
  check('and not another amount', (await begin('first', '200')).body.code === 'idempotency_key_reused')
  check('nobody else sees it', (await agency.client.call('GET', `${topUps}/${id}`, { token: agency.other })).status === 404)
  const wrong = [await notify(id, { fen: 10 }), await notify(id, { currency: 'usd' }), await notify(id, { key: 'another key' })]
  check('another amount, currency or signature credits nothing', wrong.join() === '500,500,401' && (await balance()) === 0, wrong.join())
  there.isPaid = true
  const repeated = await Promise.all([notify(id), notify(id), notify(id)])
  check('three notifications credit it once', repeated.join() === '200,200,200' && (await balance()) === 100.5, repeated.join())
  const again = (await begin('first', '100.50')).body
  check('it cannot be paid again', again.status === 'paid' && again.way === null)
}

async function killed(check, { agency, server, begin, mock, notify, balance }) {
  mock.isDown = true
  const failed = await begin('lost', '20', 'alipay')
  const { open: stored } = await agency.told('GET', topUps, undefined, agency.user)
  check('a top-up is stored before its provider answers', failed.status === 502 && stored.length === 1, failed.text)
  mock.isDown = false
  const lost = (await begin('lost', '20', 'alipay')).body
  check('repeating it gives its QR code', lost.top_up_id === stored[0].top_up_id && lost.way.svg.includes('<svg'))
  const cut = (await begin('cut', '30')).body.top_up_id
  for (const id of [lost.top_up_id, cut]) mock.payments.get(id).isPaid = true
  await Promise.all([notify(cut).catch(() => undefined), sleep(2).then(() => server.kill())])
  await server.start()
  for (const id of [lost.top_up_id, cut]) await until(async () => (await agency.told('GET', `${topUps}/${id}`, undefined, agency.user)).status === 'paid')
  check('after a kill, payments are found without a notification', (await balance()) === 150.5)
  const late = await Promise.all([...mock.payments.keys()].map((id) => notify(id)))
  const { funds } = await agency.told('GET', `${admin}/funds?kind=recharge`)
  check('late notifications change nothing', late.every((status) => status === 200) && (await balance()) === 150.5 && funds.length === 3, late.join())
}

async function reconciled(check, { agency, mock }) {
  const job = async () => (await agency.told('GET', '/api/v1/admin/jobs')).jobs.find(({ name }) => name === 'payments')
  const ended = (before) => until(() => job().then((now) => !now.running && now.ended_at !== before?.ended_at && now))
  const before = await ended()
  await agency.told('POST', '/api/v1/admin/jobs/payments/run')
  const outcome = /stripe \d.*/.exec((await ended(before)).said)?.[0]
  check('the statement agrees, and nothing is paid back', /2 lines, all agree/.test(outcome) && mock.refunds === 0, outcome)
}

async function reversed(check, { agency, server, mock, notify, balance }) {
  const paid = (fen) => [...mock.payments].find(([, each]) => each.fen === fen)[0]
  const twice = (id, changes) => Promise.all([notify(id, changes), notify(id, changes)])
  await twice(paid(2000), { isRefunded: true })
  check('a refund at Alipay is debited once', (await balance()) === 130.5)
  await agency.told('POST', `${admin}/members/payer/funds`, { kind: 'deduction', amount: '-100', remark: 'spent' })
  await twice(paid(10_050), { dispute: 'lost' })
  await server.kill()
  await server.start()
  await notify(paid(10_050), { dispute: 'lost' })
  check('a lost dispute is debited once, even if the money is spent', (await balance()) === -70)
  await server.stop()
  check('that overdraft is no damage', run('verify', '--data', server.data).code === 0)
  await server.start()
  await twice(paid(10_050), { dispute: 'won' })
  check('it is credited again if the bank changes its mind', (await balance()) === 30.5)
  await agency.told('POST', `${admin}/members/payer/funds`, { kind: 'deduction', amount: '-30', remark: 'charged back' })
  await twice(paid(3000), { dispute: 'lost' })
  check('what staff have deducted already is not debited again', (await balance()) === 0.5)
}

async function limited(check, { agency, server, balance }) {
  const finance = await agency.client.signIn('fay')
  run('staff', 'appoint', 'fay', '--role', 'finance', '--data', server.data)
  const before = await balance()
  const ask = async (path, body, method = 'POST') => (await agency.client.call(method, path, { token: finance, key: JSON.stringify(body).replace(/\W/g, ''), body })).body.code ?? 'ok'
  const recharge = (amount) => ask(`${admin}/members/payer/funds`, { kind: 'recharge', amount, remark: 'transfer' })
  const answers = [await recharge('100'), await recharge('1000000')]
  check('finance adds a little to funds, but no million', answers.join() === 'ok,approval_required' && (await balance()) === before + 100, answers.join())
  const [{ approval_id: id }] = (await agency.told('GET', '/api/v1/admin/approvals')).approvals
  await agency.told('POST', `/api/v1/admin/approvals/${id}/approve`)
  check('a second person adds it, once', (await recharge('1000000')) === 'ok' && (await balance()) === before + 1_000_100)
  await agency.told('PUT', '/api/v1/admin/role-limits/administrator', { goodwill: 100, waiver: null, cash_transfer: null })
  const raise = (path, body) => agency.client.call('PUT', path, { token: agency.staff, body })
  const raises = [await raise(`${admin}/members/payer`, { credit: '5000' }), await raise('/api/v1/admin/resellers/payer', { commission_rate: 0, credit_limit: 500_000 })]
  check('credit counts too', raises.every(({ body }) => body.code === 'approval_required'), raises.map(({ text }) => text).join())
}

async function bounded(check, { begin }) {
  const answers = await Promise.all(Array.from({ length: 12 }, (_, i) => begin(`many-${i}`, '10')))
  const codes = answers.map(({ status, body }) => body.code ?? status).sort()
  check('ten may be unpaid at once', codes.join() === [...Array(10).fill(201), 'too_many_top_ups', 'too_many_top_ups'].join(), codes.join())
}

async function priceList(check, { agency }) {
  const add = (fields, ...fees) => agency.told('POST', `${admin}/prices`, { ...fields, charged: 'on_success', tiers: fees.map((fee, i) => ({ from: i * 100, fee })) })
  for (const office of ['PEK001', 'PEK002']) {
    await agency.told('PUT', `${admin}/offices/${office}`, { name: office, kind: 'air' })
    await agency.told('PUT', `${admin}/offices/${office}/users/payer`, {})
  }
  for (const { price_id: id } of (await agency.told('GET', `${admin}/prices`)).prices) await agency.told('DELETE', `${admin}/prices/${id}`)
  await add({ type: 'query_av' }, '0.5', '0.25')
  await add({ type: 'query_av', office: 'PEK002' }, '0.75')
  await add({ user: 'other' }, '0.0123')
  await add({ scope: '/south' }, '0.0123')
  const { body, text } = await agency.client.call('GET', '/api/v1/agency/price-list', { token: agency.user })
  const [query, booking] = body.prices
  check('the price list has the fee, its tiers, and no price where no rule fits', query.fee === '0.5000' && query.tiers[1].fee === '0.2500' && booking.fee === null, text)
  check("an office's own price is listed under it", body.offices.map(({ prices }) => prices[0].fee).join() === '0.5000,0.7500', text)
  check('the prices of others are not', !text.includes('0.0123'), text)
  check('an applicant sees no prices', (await agency.client.call('GET', '/api/v1/agency/price-list', { token: agency.other })).status === 404)
  const zone = await agency.client.call('GET', '/api/v1/agency/statistics?by=week&zone=Mars/Olympus', { token: agency.user })
  check('an unknown time zone is refused', zone.body.field === 'zone', zone.text)
}

export async function drill(check) {
  const folder = newFolder('agency-billing')
  const mock = await mockProviders(folder)
  const server = new Server(join(folder, 'data'), '--agency-only')
  await server.start()
  const agency = new Agency(server)
  const world = {
    agency, server, mock,
    begin: (key, amount, method = 'stripe', token = agency.user) => agency.client.call('POST', topUps, { token, key, body: { amount, method } }),
    notify: (id, changes) => mock.notify(`http://127.0.0.1:${server.port}`, id, changes),
    balance: async () => Number((await agency.member()).balance),
  }
  try {
    await open(server, agency)
    await withoutProviders(check, world)
    await server.stop()
    server.settings.push('--payments', mock.file)
    await server.start()
    for (const part of [refusals, notified, killed, reconciled, reversed, bounded, priceList, limited]) await part(check, world)
  } finally {
    agency.close()
    await server.stop()
    removeFolder(folder)
  }
}
