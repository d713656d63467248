// The authorisation matrix for objects. The operations come from the contract, so a new one is covered or fails this drill.
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { Caller } from './agency-caller.mjs'
import { Branches, errorOf, flight } from './branch-fixture.mjs'
import { day } from './client.mjs'

export const title = "ownership: another customer of the office, and another branch's administrator, get nothing"

const contract = JSON.parse(readFileSync(new URL('../../openapi/chepiao.json', import.meta.url)))
const operations = Object.entries(contract.paths).flatMap(([path, item]) =>
  Object.entries(item).filter(([, each]) => each.operationId).map(([method, each]) => ({ ...each, method: method.toUpperCase(), path: path.replace('/api/v1/', '') })))
const secrets = ['LI/NA', '旅客', 'HX3K9', 'bank transfer']
const pnrTasks = {
  extract_pnr: {},
  extract_ticket_no: {},
  issue_ticket: { maxFare: 900 },
  cancel_pnr: {},
  cancel_passenger: { passengers: flight.passengers },
  authorize_pnr: { office: 'SHA001' },
}
const products = [
  '[[product]]', 'code = "pass"', 'kind = "pass"', 'name_en = "Pass"', 'amount = 9000', 'valid_days = 30',
  '[[product]]', 'code = "gift"', 'kind = "gift_card"', 'name_en = "Gift card"', 'amount = 5000',
]
const scheduleOf = (task) => ({ name: 'nightly', times: '0 3 * * *', on: false, task })
const isRefused = ({ status }) => status === 403 || status === 404

// What `owner` has, by the path that names it.
async function objectsOf(branches) {
  const { boss, owner } = branches
  const order = await branches.buy(owner)
  await owner.ok('PUT', `orders/${order.order_id}/invoice`, { name: 'Owner Ltd' })
  const task = await branches.task(owner, 'book_pnr', flight, { result: { pnr: 'HX3K9', fare: 900 } })
  const key = await owner.ok('POST', 'agency/keys', { name: 'mine', tier: 'raw' })
  const schedule = await owner.ok('POST', 'agency/schedules', scheduleOf({ type: 'extract_pnr', params: { pnr: 'HX3K9' } }))
  const buyCard = async (body) => owner.ok('POST', `orders/${(await owner.ok('POST', 'card-orders', body)).order_id}/payments`, { method: 'sandbox' })
  const pass = await buyCard({ product: 'pass', holder: branches.order().passengers[0] })
  const gift = await buyCard({ product: 'gift' })
  const { code } = await owner.ok('GET', `orders/${gift.order_id}/voucher`)
  // Staff see the code only of a card that was sold at a counter.
  const counterGift = await boss.ok('POST', 'admin/counter/card-orders', { card: { product: 'gift' }, username: 'owner' })
  await boss.ok('POST', `admin/orders/${counterGift.order_id}/payments`, { method: 'counter' })
  // A driver sees only their own sales, on their own departures.
  const sale = await boss.ok('POST', 'admin/counter/orders', branches.order())
  await boss.ok('POST', `admin/orders/${sale.order_id}/payments`, { method: 'counter' })
  await boss.ok('PUT', `admin/departures/${branches.departure}/drivers`, { this_day: [boss.name] })
  return [
    [/driver\/orders\/\{id\}/, { id: sale.order_id }],
    [/counter\/orders\/\{id\}\/voucher$/, { id: counterGift.order_id }],
    [/orders\/\{id\}\/pass\b/, { id: pass.order_id }],
    [/orders\/\{id\}\/voucher\b/, { id: gift.order_id }],
    [/orders\/\{id\}\/vouchers/, { id: order.order_id, body: { code } }],
    [/orders\/\{id\}\/infants/, { id: order.order_id, body: { ticket_ids: [order.tickets[0].ticket_id], passenger: { name: 'Baby', type: 'child' } } }],
    [/orders\/\{id\}\/extras/, { id: order.order_id, body: { tickets: [{ ticket_id: order.tickets[0].ticket_id, extras: [] }] } }],
    [/(^|\/)orders\/\{id\}/, { id: order.order_id, n: '1' }],
    [/^(admin\/agency\/)?tasks\/\{id\}/, { id: task.task_id }],
    [/(members|balances)\/\{name\}/, { name: 'owner' }],
    [/customers\/\{id\}/, { id: (await owner.ok('GET', 'me')).account_id }],
    [/offices\/\{id\}\/users\/\{name\}/, { id: 'PEK099', name: 'owner' }],
    [/pnrs\/\{name\}/, { id: 'PEK099', name: 'HX3K9' }],
    [/agency\/keys\/\{id\}/, { id: key.id ?? key.key_id }],
    [/agency\/schedules\/\{id\}/, { id: schedule.id ?? schedule.schedule_id }],
  ]
}

// A body that is valid, so that no refusal is owed to it.
function bodyOf({ operationId, requestBody }, { departure, terminal }) {
  const leg = { departure_id: departure, from: 'AAA', to: 'DDD', class: 'second' }
  const bodies = {
    payOrder: { method: 'sandbox' },
    takeCash: { method: 'counter' },
    changeTickets: leg,
    quoteChange: leg,
    makeOutInvoice: { name: 'Rival Ltd' },
    settleTask: { verdict: 'not_done', reason: 'mine' },
    moveTask: { terminal_id: terminal.id, reason: 'mine' },
    rankTask: { priority: 1, reason: 'mine' },
    retryTask: { reason: 'mine' },
    cancelAgencyTask: { reason: 'mine' },
    assignPnr: { owner: 'rival' },
    putMember: { status: 'active' },
    addMemberKey: { name: 'mine', tier: 'raw' },
    renewSecret: { which: 'requests' },
    renewMemberSecret: { which: 'requests' },
    changeFunds: { kind: 'deduction', amount: '-1', remark: 'mine' },
    replayMemberCallbacks: { from: `${day(-1)}T00:00:00Z`, until: `${day(1)}T00:00:00Z` },
    setMemberStatus: { status: 'disabled' },
    enableMemberEndpoint: { url: 'http://127.0.0.1:9/hook' },
    changeSchedule: scheduleOf({ type: 'query_av', params: { from: 'PEK', to: 'SHA', date: day(3), kind: 'air' } }),
  }
  return requestBody && (bodies[operationId] ?? {})
}

async function checkObjects(check, branches) {
  const { boss, owner, rival, south } = branches
  const objects = await objectsOf(branches)
  const wrong = []
  const unreal = []
  let count = 0
  for (const operation of operations) {
    const [, values] = objects.find(([pattern]) => pattern.test(operation.path)) ?? []
    if (!values) continue
    ++count
    const path = operation.path.replace(/\{(\w+)\}/g, (_, name) => values[name])
    for (const stranger of [rival, south]) {
      const answer = await stranger.call(operation.method, path, values.body ?? bodyOf(operation, branches))
      if (!isRefused(answer)) wrong.push(`${stranger.name}: ${operation.operationId}: ${answer.status} ${answer.text.slice(0, 120)}`)
    }
    if (operation.method === 'GET' && isRefused(await (path.startsWith('admin/') ? boss : owner).call('GET', path))) unreal.push(operation.operationId)
  }
  check(`${count} operations that name an order, task, user, balance, key, schedule or PNR refuse both`, count >= 75 && wrong.length === 0, wrong.join('\n'))
  check('the same objects are there for those who may read them', unreal.length === 0, unreal.join())

  const filtered = operations.filter(({ method, parameters = [] }) => method === 'GET' && parameters.some(({ name }) => name === 'user' || name === 'pnr'))
  const leaks = []
  for (const { path, parameters } of filtered) {
    const query = parameters.some(({ name }) => name === 'user') ? 'user=owner' : 'pnr=HX3K9'
    for (const target of path.includes('{name}') ? ['tasks', 'funds'].map((name) => `${path.replace('{name}', name)}?format=csv&${query}`) : [`${path}?${query}`]) {
      for (const stranger of [rival, south]) {
        const { status, text } = await stranger.call('GET', target)
        if (status < 300 && /\bowner\b|HX3K9/.test(text)) leaks.push(`${stranger.name}: ${target}: ${text.slice(0, 200)}`)
      }
    }
  }
  check(`${filtered.length} lists and exports that filter by user or PNR show them nothing`, filtered.length >= 8 && leaks.length === 0, leaks.join('\n'))
}

async function checkAirPnr(same, branches) {
  const { north, owner, rival, south } = branches
  const program = new Caller(branches.server.port, 'rival', await rival.ok('POST', 'agency/keys', { name: 'program', tier: 'raw' }))
  const refusals = new Set()
  for (const [type, more] of Object.entries(pnrTasks)) {
    const task = { type, params: { pnr: 'HX3K9', ...more } }
    for (const [path, body] of [['tasks', task], ['task-quotes', task], ['agency/schedules', scheduleOf(task)]]) {
      refusals.add(errorOf(await rival.call('POST', path, body)))
      refusals.add((await south.call('POST', path, body)).status < 300 ? `south: ${path} ${type}` : 'pnr_not_yours')
    }
    refusals.add((await program.ask(type, task.params)).code)
  }
  program.close()
  same("every operation on another user's PNR is refused: as a task, a quote, a schedule and a signed call", [...refusals], ['pnr_not_yours', 40302])
  const proposal = await rival.call('POST', 'task-proposals', { text: '取消 PNR HX3K9' })
  same('text entry shows nothing of it', secrets.slice(0, 2).filter((each) => proposal.text.includes(each)), [])

  const extract = async (user, pnr) => (await user.call('POST', 'task-quotes', { type: 'extract_pnr', params: { pnr, kind: 'air' } })).status
  const assign = (pnr, body) => north.ok('PUT', `admin/agency/offices/PEK099/pnrs/${pnr}`, body)
  await assign('HX3K9', { owner: 'owner', shared_with: ['rival'] })
  same('a shared PNR is open to both', [await extract(owner, 'HX3K9'), await extract(rival, 'HX3K9')], [200, 200])
  await assign('HX3K9', { owner: 'rival' })
  await branches.server.kill()
  await branches.start()
  same('a reassigned one only to its new owner, also after a crash', [await extract(owner, 'HX3K9'), await extract(rival, 'HX3K9')], [403, 200])

  const access = async (pnr) => [await extract(owner, pnr), await extract(rival, pnr)]
  await branches.task(owner, 'extract_pnr', { pnr: 'OUT111' })
  same('where the operator allows PNRs made elsewhere, reading one does not make it yours', await access('OUT111'), [200, 200])
  await branches.task(owner, 'issue_ticket', { pnr: 'OUT111', maxFare: 100 }, { fare: '100' })
  same('paying for its tickets does', await access('OUT111'), [200, 403])
  await branches.boss.ok('DELETE', 'admin/agency/settings/members.outside_pnrs_allowed')
  const before = await access('OUT222')
  await assign('OUT222', { owner: 'rival' })
  same('by default nobody may use one until it is assigned', [before, await access('OUT222')], [[403, 403], [403, 200]])
}

async function checkHostPnr(same, branches) {
  const { boss, owner, rival, south } = branches
  const type = async (user, text) => (await user.call('POST', 'host/sessions/DRILL/commands', { text })).body
  const [, month, date] = day(5).split('-')
  const when = date + 'JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC'.substr((month - 1) * 3, 3)
  const booked = await type(owner, `SI:AAA001^AV:AAAEEE/${when}^SD1O1^NM1LI/NA^SSR FOID CR HK/PPE20000001/P1^CT13800000000^@`)
  const pnr = booked.text.slice(0, 6)
  same('the owner books and retrieves at the host', [JSON.stringify(await type(owner, `RT${pnr}`)).includes('LI/NA'), booked.code], [true, 'ok'])
  await type(rival, 'SI:AAA001')
  const answers = []
  for (const command of [`RT${pnr}`, `RT${pnr}^XEPNR@`, `RT${pnr}^RMK TJ AUTH BBB001^@`, `DETR:CN/${pnr}`, 'RT:LI/NA', 'DETR:NI/E20000001', 'QT', 'QS TL']) {
    answers.push(await type(rival, command), await type(south, `SI:AAA001^${command}`))
  }
  same('no host command shows its passengers to the others', [answers[0].code, answers.filter((each) => /LI\/NA|E20000001/.test(JSON.stringify(each)))], ['pnr_not_yours', []])
  same('nor does a task reach it', errorOf(await rival.call('POST', 'tasks', { type: 'cancel_pnr', params: { pnr, office: 'AAA001' } })), 'pnr_not_yours')

  const sub = await branches.user('sub', 'administrator', '/north/sub')
  await boss.ok('PUT', 'admin/agency/offices/BBB001', { name: 'Sub', station: 'BBB', buyer: 'buyer', scope: '/north/sub' })
  await sub.ok('POST', 'admin/agency/members', { username: 'mole', password: 'drill-password-1', offices: ['BBB001'] })
  const assigned = await sub.call('PUT', `admin/agency/offices/BBB001/pnrs/${pnr}`, { owner: 'mole' })
  const typed = await (await branches.addTerminal('BBB001')).call('/api/v1/agent/host/commands', { text: `SI:BBB001^RT${pnr}` })
  same('another office of the agency gets it neither by assigning it nor through its terminal', [errorOf(assigned), typed.data.code], ['pnr_not_yours', 'pnr_not_yours'])
}

export async function drill(check) {
  const same = (what, actual, expected) => check(what, isDeepStrictEqual(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  const branches = new Branches()
  try {
    await branches.open({ 'products.toml': products.join('\n') })
    await checkObjects(check, branches)
    await checkAirPnr(same, branches)
    await checkHostPnr(same, branches)
  } finally {
    await branches.close()
  }
}
