// What a branch's administrator may do with money and roles, fares that need staff, and what is left after a refusal or a sign-out.
import { once } from 'node:events'
import { readdirSync, statSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Branches, errorOf, flight } from './branch-fixture.mjs'
import { Client } from './client.mjs'
import { run, Server } from './server.mjs'

export const title = 'branch-guards: a branch passes on only what it was given, and no fare or refund is dropped'

const members = 'admin/agency/members'

async function checkFunding(same, { boss, north, owner }) {
  const recharge = (staff, name, amount) => staff.call('POST', `${members}/${name}/funds`, { kind: amount > 0 ? 'recharge' : 'deduction', amount: String(amount), remark: 'cash' })
  same('a branch that was given nothing recharges nobody', [errorOf(await recharge(north, 'owner', 100)), await owner.balance()], ['branch_funds_short', 5000])
  same('and grants no credit', errorOf(await north.call('PUT', `${members}/owner`, { credit: '100' })), 'credit_needs_operator')
  await boss.ok('PUT', `${members}/north`, { status: 'active', scope: '/north' })
  await recharge(boss, 'north', 300)
  const steps = []
  for (const amount of [200, 200, -50]) steps.push([errorOf(await recharge(north, 'owner', amount)), await north.balance(), await owner.balance()])
  same('it passes on what it has, and takes it back', steps, [[200, 100, 5200], ['branch_funds_short', 100, 5200], [200, 150, 5150]])
  same("but none of the user's own money", errorOf(await recharge(north, 'owner', -151)), 'deduction_too_large')
}

async function checkRoles(same, branches) {
  const { boss, north } = branches
  const [tess, helen, carl] = [await branches.user('tess'), await branches.user('helen', 'support'), await branches.user('carl', 'clerk')]
  const give = async (username) => (await north.call('PUT', 'admin/grants', { username, role: 'technician', scope: '/north' })).status < 300
  same('it gives roles to its users, and none to a passenger', [await give('rival'), await give('tess')], [true, false])
  same('whom support can still disable', (await helen.call('PUT', `admin/customers/${(await tess.ok('GET', 'me')).account_id}/status`, { status: 'disabled' })).status < 300, true)
  const attempt = await carl.call('PUT', 'admin/grants', { username: 'carl', role: 'administrator' })
  await boss.ok('POST', 'admin/shifts', { opening_float: 0 }) // its entry is durable after the attempt's
  const { entries } = await boss.ok('GET', 'admin/logbook')
  same('an attempt that a role forbids is audited', [attempt.status, entries.some(({ who, what }) => who === 'carl' && what.includes('admin/grants'))], [403, true])
}

async function checkFares(same, branches) {
  const { boss, owner } = branches
  async function outcome(type, params, report, settlement) {
    const before = await owner.balance()
    const task = await branches.task(owner, type, params, report)
    if (settlement) await boss.ok('POST', `admin/agency/tasks/${task.task_id}/settle`, { verdict: 'done', reason: 'seen at the host', ...settlement })
    return [task.state, before - (await owner.balance()), (await owner.ok('GET', `tasks/${task.task_id}`)).tickets]
  }
  await branches.task(owner, 'book_pnr', flight, { result: { pnr: 'AAAAA1', fare: 900 } })
  same('a fare and tickets inside the result count', await outcome('issue_ticket', { pnr: 'AAAAA1' }, { result: { fare: 850, tickets: ['999-1', '999-2'] } }), ['DONE', 850, 2])
  same('the refund of a cancelled PNR is credited', await outcome('cancel_pnr', { pnr: 'AAAAA1' }, { result: { refund: '800' } }), ['DONE', -800, 0])
  same('and not again when it is cancelled twice', await outcome('cancel_pnr', { pnr: 'AAAAA1' }, { result: { refund: '800' } }), ['DONE', 0, 0])
  same('a fare above the limit goes to staff', await outcome('issue_ticket', { pnr: 'AAAAA2', maxFare: 500 }, { fare: '700' }, { fare: '700', tickets: 1 }), ['MANUAL', 700, 1])
  same('so does a ticket without a fare', await outcome('issue_ticket', { pnr: 'AAAAA3', maxFare: 500 }, {}, { fare: '450', tickets: 1 }), ['MANUAL', 450, 1])
  same('and a fare in another currency', await outcome('issue_ticket', { pnr: 'AAAAA5', maxFare: 500 }, { result: { fare: 50, currency: 'EUR' } }, { fare: '400', tickets: 1 }), ['MANUAL', 400, 1])
  same('whose refund is not taken for yuan', await outcome('cancel_pnr', { pnr: 'AAAAA5' }, { result: { refund: 40, currency: 'EUR' } }), ['DONE', 0, 0])
  const isChargedLater = async (maxFare) => 'fare_charged_later' in (await owner.ok('POST', 'task-quotes', { type: 'issue_ticket', params: { kind: 'air', pnr: 'AAAAA4', maxFare } }))
  same('a quote says that a fare without a limit is charged later', [await isChargedLater(), await isChargedLater(500)], [true, false])
  await boss.ok('PUT', 'admin/agency/settings/money.bill_all_fares', { value: 'false' })
  same('but not if it is never charged', await isChargedLater(), false)
  same('unless users pay the airline themselves', await outcome('issue_ticket', { pnr: 'AAAAA4' }, { fare: '700' }), ['DONE', 0, 0])
  await boss.ok('PUT', 'admin/agency/settings/money.bill_all_fares', { value: 'true' })
}

async function checkFaresInReview(same, branches) {
  const { boss, owner, rival } = branches
  const submit = async (user, type, pnr) => errorOf(await user.call('POST', 'task-quotes', { type, params: { pnr, kind: 'air' } }))
  const before = await owner.balance()
  const { task_id } = await branches.task(owner, 'issue_ticket', { pnr: 'BBBBB1', maxFare: 900 }, { fare: '950' })
  same('a PNR whose fare is in review has an owner, and is not ticketed again', [await submit(rival, 'cancel_pnr', 'BBBBB1'), await submit(owner, 'issue_ticket', 'BBBBB1')], ['pnr_not_yours', 'fare_in_review'])
  await branches.task(owner, 'cancel_pnr', { pnr: 'BBBBB1' }, { result: { refund: 800 } })
  for (let i = 0; i < 2; ++i) await boss.call('POST', `admin/agency/tasks/${task_id}/settle`, { verdict: 'done', reason: 'seen', fare: '950' })
  same('a refund that came meanwhile is credited with the charge, once', before - (await owner.balance()), 150)
  await branches.task(rival, 'issue_ticket', { pnr: 'BBBBB2' }, { fare: '9000' })
  same('a user who cannot pay a fare in review tickets nothing more', await submit(rival, 'issue_ticket', 'BBBBB3'), 'insufficient_balance')
}

async function checkLateTickets(same, branches) {
  const { boss, north, owner } = branches
  await boss.ok('PUT', 'admin/agency/offices/PEK098', { name: 'Lent', kind: 'air', scope: '/' })
  await boss.ok('PUT', 'admin/agency/offices/PEK098/users/owner', {})
  const terminal = await branches.addTerminal('PEK098', { simple: true })
  const { task_id } = await owner.ok('POST', 'tasks', { type: 'issue_ticket', params: { kind: 'air', office: 'PEK098', pnr: 'CCCCC1' } })
  await terminal.call('/api/get_task', {})
  await terminal.call('/api/get_task', {}) // gives the task up
  await terminal.call('/api/report_result', { task_id, status: 'DONE', result: { fare: 15, tickets: ['999-1234567890'] } })
  const [atTop, atBranch] = await Promise.all([boss, north].map((staff) => staff.ok('GET', `admin/agency/tasks/${task_id}`)))
  same('a branch learns that the fare of a lent office is not its own to settle', ['is_office_lent' in atTop, 'is_office_lent' in atBranch], [false, true])
  same('tickets that were reported late are shown for review', [atTop.state, atTop.fare_reported, atTop.result?.tickets], ['MANUAL', '15.0000', ['999-1234567890']])
}

async function checkPassingOn(same, branches) {
  const { boss, north, south, rival } = branches
  const users = 'admin/agency/offices/PEK097/users'
  await boss.ok('PUT', 'admin/agency/offices/PEK097', { name: 'Head office', kind: 'air', scope: '/' })
  same('a branch grants no office that it lacks', (await north.call('PUT', `${users}/rival`, {})).status, 404)
  const { until } = await boss.ok('PUT', `${users}/north`, { until: new Date(Date.now() + 86_400_000).toISOString() })
  await boss.ok('PUT', `${members}/south`, { status: 'active', scope: '/south' })
  await boss.ok('PUT', `${users}/south`, {})
  const passed = await north.ok('PUT', `${users}/rival`, {})
  const endOfRivals = async () => (await rival.ok('GET', 'offices')).offices.find(({ office }) => office === 'PEK097')?.until
  same('it passes on its own, until that ends', [passed.passed_on_by, passed.effective_until, await endOfRivals()], ['north', until, until])
  await north.ok('POST', members, { username: 'novice', password: 'drill-password-1', offices: ['PEK097'] })
  const listed = async (staff) => (await staff.ok('GET', users)).grants.map(({ user }) => user).sort()
  same('each branch sees its own users there', [await listed(north), await listed(south), (await south.call('PUT', `${users}/rival`, {})).status], [['novice', 'rival'], [], 404])
  same('and still manages them', (await north.ok('GET', `${members}/novice`)).within_reach, true)
  await boss.ok('DELETE', `${users}/north`)
  same('they lose it with their administrator', [await listed(boss), await endOfRivals()], [['south'], undefined])
}

async function checkSignOut(same, branches) {
  const owner = await branches.user('owner')
  const request = http.get({ port: branches.server.port, host: '127.0.0.1', path: '/api/v1/agency/events', headers: { authorization: `Bearer ${owner.token}` }, timeout: 10_000 })
  request.on('timeout', () => request.destroy(new Error('the stream stays open')))
  const [stream] = await once(request, 'response')
  const ended = new Promise((resolve) => stream.on('close', resolve).on('error', () => {}).resume())
  let failure
  request.on('error', (error) => (failure = error.message))
  await owner.ok('DELETE', 'sessions')
  await ended
  same('a stream ends at sign-out', [stream.statusCode, failure === 'the stream stays open'], [200, false])
}

function checkPrivacy(same, { server }) {
  const paths = (folder) => [folder, ...readdirSync(folder, { withFileTypes: true }).flatMap((each) => (each.isDirectory() ? paths(join(folder, each.name)) : [join(folder, each.name)]))]
  const stores = paths(server.data).filter((path) => path === server.data || /\.(db|db-wal|key|keyring)$/.test(path))
  same('the data folder and its stores are private', [stores.length > 12, stores.filter((path) => statSync(path).mode & 0o077)], [true, []])
}

async function checkFirstRun(same, folder) {
  const server = new Server(join(folder, 'empty'))
  await server.start()
  const client = new Client(server.port)
  try {
    await client.signIn('first')
    const token = /#token=(\S+)/.exec(server.output)[1]
    for (const step of ['appoint', 'dismiss']) run('staff', step, 'first', '--data', server.data)
    const late = await client.call('POST', '/api/v1/setup/administrator', { body: { token, username: 'late', password: 'a long password', email: 'late@example.org' }, key: 'late' })
    same('the first-run link stays void once there was an administrator', late.status >= 400, true)
  } finally {
    client.close()
    await server.kill()
  }
}

export async function drill(check) {
  const same = (what, actual, expected) => check(what, isDeepStrictEqual(actual, expected), `${JSON.stringify(actual)} instead of ${JSON.stringify(expected)}`)
  const branches = new Branches()
  try {
    await branches.open()
    await checkFunding(same, branches)
    await checkFares(same, branches)
    await checkFaresInReview(same, branches)
    await checkLateTickets(same, branches)
    await checkPassingOn(same, branches)
    await checkRoles(same, branches)
    await checkSignOut(same, branches)
    checkPrivacy(same, branches)
    await checkFirstRun(same, branches.folder)
  } finally {
    await branches.close()
  }
}
