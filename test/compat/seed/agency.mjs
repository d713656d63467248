// An agency: offices, members, prices, keys, terminals, tasks in several states, callbacks, schedules and PNRs.
import { createHash, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { signedHeaders } from '../../drill/agency-caller.mjs'
import { HttpMock } from '../lib/http-mock.mjs'
import { findDeparture, route } from '../lib/orders.mjs'
import { Process } from '../lib/process.mjs'
import { waitFor } from '../lib/wait.mjs'

const [office, branch] = ['AAA001', 'BBB002']

export const asAdmin = ({ server, tokens }) => (method, path, body) => server.call(tokens.admin, method, `admin/agency/${path}`, body)
const asUser = ({ server, tokens }) => (method, path, body) => server.call(tokens.publisher, method, path, body)

let passengerCount = 0
const booking = (clock, days, size) => ({
  ...route, date: clock.date(days), train: 'X2', class: 'O', contact: '13800000000',
  passengers: Array.from({ length: size }, (_, i) => ({ name: ['张三', 'LI/SI'][i], idNo: `E${20_000_000 + ++passengerCount}`, idType: 'PP' })),
})

export async function seedAgency(context) {
  const { server, tokens, secrets } = context
  const admin = asAdmin(context)
  await server.call(tokens.admin, 'PUT', 'admin/balances/buyer', { balance: 10_000_000, was: 0 })
  await admin('PUT', 'settings/tasks.deadline', { value: '86400' })
  await admin('PUT', 'settings/members.outside_pnrs_allowed', { value: 'true' })
  await admin('PUT', 'members/publisher', { status: 'active', credit: '100', low_balance: '9900' })
  await server.call(tokens.bob, 'POST', 'agency/me', {})
  for (const number of [office, branch]) await admin('PUT', `offices/${number}`, { name: `Office ${number}`, station: number.slice(0, 3), buyer: 'buyer', contact: '010-1', open: true })
  await admin('PUT', `offices/${office}/users/publisher`, { remark: 'day shift' })
  await admin('POST', 'prices', { charged: 'on_success', tiers: [{ from: 0, fee: '0.5' }, { from: 100, fee: '0.25' }] })
  await admin('POST', 'prices', { type: 'issue_ticket', charged: 'always', tiers: [{ from: 0, fee: '2' }] })
  await admin('POST', 'members/publisher/funds', { kind: 'recharge', amount: '10000', remark: 'bank transfer' })
  await admin('POST', 'members/publisher/funds', { kind: 'deduction', amount: '-10', remark: 'monthly fee' })
  secrets.agency_keys = []
  for (const tier of ['hmac', 'raw']) secrets.agency_keys.push({ username: 'publisher', key: await admin('POST', 'members/publisher/keys', { name: tier, tier }) })
  await asUser(context)('PUT', 'agency/disruption-callback', { key_id: secrets.agency_keys[0].key.key_id, url: `${context.receiver.origin}/ok/disruptions` })
  const task = { type: 'query_av', params: { ...route, date: context.clock.date(10) } }
  await asUser(context)('POST', 'agency/schedules', { name: 'yearly', times: `30 8 1 ${Number(context.clock.date(180).slice(5, 7))} *`, task })
}

async function inviteTerminal(context, pid) {
  const admin = asAdmin(context)
  const { terminal_id: id } = await admin('POST', 'terminals', { office, pid, name: `Terminal ${pid}`, group: 'main' })
  await admin('PUT', `terminals/${id}/watch`)
  return { id, code: (await admin('POST', `terminals/${id}/invitation`)).code }
}

async function publish({ server, secrets, receiver }, operation, parameters, callback = 'ok') {
  const request = { caller: operation === 'book_pnr' ? 0 : 1, operation, parameters: { ...parameters, callbackUrl: `${receiver.origin}/${callback}/callback` }, id: randomUUID() }
  const response = await server.signedCall(secrets.agency_keys[request.caller], operation, request.parameters, request.id)
  if (response.code !== 0) throw new Error(`${operation}: ${JSON.stringify(response)}`)
  secrets.signed_requests = { ...secrets.signed_requests, [request.caller]: { ...request, task_id: response.taskId } }
  return response.taskId
}

// Resolves to the task's result.
async function complete(context, operation, parameters, callback) {
  const id = await publish(context, operation, parameters, callback)
  const sent = () => context.receiver.requests.find(({ url, text }) => url.endsWith('/callback') && JSON.parse(text).taskId === id)
  return JSON.parse((await waitFor(`the callback of ${operation}`, sent)).text).result
}

// `chepiao agent` sends neither screens nor long results unasked, so this terminal is driven by the script.
async function seedUpload(context) {
  const { server, clock } = context
  const { id, code } = await inviteTerminal(context, 'A2')
  const { secret } = (await server.call(undefined, 'POST', 'agent/enrol', { code })).data
  const send = (method, target, content, headers) => {
    const body = typeof content === 'string' ? content : JSON.stringify(content)
    const signature = signedHeaders({ method, target, body, key: id, secret, id: randomUUID(), time: Math.floor(clock.now() / 1000) })
    return server.call(undefined, method, target, body, { headers: { ...signature, ...headers } })
  }
  await send('POST', '/api/v1/agent/register', { version: '1.0.0', system: 'Debian 12' })
  await send('POST', '/api/v1/agent/heartbeat', { cpu: 12, memory: 40, disk: 71, screen: { kind: 'text', body: 'READY' } })
  const result = JSON.stringify({ lines: [], note: 'x'.repeat(1000) })
  const sha256 = createHash('sha256').update(result).digest('hex')
  // The second upload is never reported.
  for (const isReported of [true, false]) {
    await asUser(context)('POST', 'tasks', { type: 'query_av', params: { ...route, date: clock.date(2) }, terminals: [id] })
    const { taskId, leaseId } = await waitFor('a task', async () => (await send('POST', '/api/get_task', { wait: 5 })).data)
    await send('PUT', `/api/v1/agent/tasks/${taskId}/result?lease=${leaseId}&offset=0&sha256=${sha256}`, result, { 'content-type': 'application/octet-stream' })
    if (isReported) await send('POST', '/api/report_result', { task_id: taskId, leaseId, status: 'DONE', upload: { bytes: result.length, sha256 } })
  }
}

async function seedFinishedTasks(context) {
  const { server, clock, tokens } = context
  await complete(context, 'query_av', { ...route, date: clock.date(8) }, 'busy')
  const { pnr } = await complete(context, 'book_pnr', booking(clock, 8, 2))
  await complete(context, 'extract_pnr', { pnr }, 'gone')
  await complete(context, 'authorize_pnr', { pnr, office: branch })
  await complete(context, 'issue_ticket', { pnr })
  await complete(context, 'extract_ticket_no', { pnr })
  await complete(context, 'cancel_passenger', { pnr, passengers: [{ name: '张三' }] })
  await complete(context, 'cancel_pnr', { pnr: (await complete(context, 'book_pnr', booking(clock, 8, 1))).pnr })
  await complete(context, 'extract_pnr', { pnr: 'ZZZZZ9' })
  context.secrets.pnr = pnr

  // A disruption puts the PNR on the office's queue.
  const [from, to] = await Promise.all(['X2', 'X3'].map((service) => findDeparture(server, clock.date(8), service)))
  await server.call(tokens.admin, 'POST', `admin/departures/${from}/cancel`, { move_to: [to] })
  await waitFor('the PNR on a queue', async () => (await asUser(context)('POST', 'host/sessions/SEED/commands', { text: 'SI^QT^QS:SC' })).text.includes(pnr))
}

// Leaves an agent folder whose terminal was killed between making a booking and reporting it.
export async function seedTasks(context) {
  const { server, clock, secrets } = context
  const { code } = await inviteTerminal(context, 'A1')
  let dropsReports = false
  const proxy = await new HttpMock(async ({ method, url, headers, text }) => {
    if (dropsReports && url === '/api/report_result') return undefined
    const response = await server.client.call(method, url, { body: text, headers }).catch(() => ({ status: 502 }))
    return { status: response.status, json: response.body }
  }).start()
  const folder = join(context.scratch, 'agent')
  const agent = new Process(clock, ['agent', '--folder', folder, '--server', proxy.origin, '--code', code, '--wait', '2'])
  await agent.prints(/works for/)
  await seedFinishedTasks(context)

  await agent.prints(/(reported[^]*){9}/)
  dropsReports = true
  const seen = proxy.requests.length
  secrets.interrupted_task = await publish(context, 'book_pnr', booking(clock, 10, 1))
  await waitFor('the report', () => proxy.requests.slice(seen).some(({ url }) => url === '/api/report_result'))
  await agent.stop('SIGKILL')
  await seedUpload(context)
  return folder
}

// Each start of the server renews leases and liveness. They must have lapsed before the freeze, or they would lapse during a test run.
export function awaitSilentTerminals(context) {
  return waitFor('terminals to go offline', async () => {
    const { terminals } = await asAdmin(context)('GET', 'terminals')
    return terminals.every(({ online, running, waiting }) => !online && running + waiting === 0)
  })
}

// No terminal is online, so these stay as they are.
export async function seedUnassignedTasks(context) {
  const admin = asAdmin(context)
  const add = () => publish(context, 'query_av', { ...route, date: context.clock.date(4) })
  await asUser(context)('POST', `tasks/${await add()}/cancel`)
  await admin('POST', `tasks/${await add()}/rank`, { priority: 1, reason: 'customer is waiting' })
  await admin('POST', 'members/publisher/funds', { kind: 'correction', amount: '1', remark: 'rounding' })
}
