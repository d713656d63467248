// An air office with a managed member and a simple terminal, flight tasks, and what agency staff announce and delete.
import { png } from '../../drill/png.mjs'
import { password } from '../lib/server.mjs'
import { waitFor } from '../lib/wait.mjs'
import { asAdmin } from './agency.mjs'
import { confirmEmail } from './identity.mjs'

const office = 'PEK099'
const passengers = [{ name: 'EXAMPLE/ANNA', idType: 'PP', idNo: 'E30000001', type: 'ADT' }]
const flight = (clock) => ({ from: 'PEK', to: 'SHA', date: clock.date(20), airline: 'CA', flight: 'CA1501', cabin: 'Y' })

const submit = async ({ server, tokens }, type, params) => (await server.call(tokens.airagent, 'POST', 'tasks', { type, params })).task_id

export async function seedAirOffice(context) {
  const { server, tokens, receiver } = context
  const admin = asAdmin(context)
  await admin('PUT', `offices/${office}`, { name: '北京', kind: 'air' })
  await admin('POST', 'members', { username: 'airagent', password, email: 'airagent@example.org', offices: [office] })
  await admin('POST', 'members/airagent/funds', { kind: 'recharge', amount: '5000', remark: 'cash' })
  await admin('POST', 'members/airagent/keys', { name: 'with callback', tier: 'hmac', callback_url: `${receiver.origin}/ok/air` })
  await admin('PUT', 'members/airagent/contact', { name: 'Anna Example', company: 'Example Travel', phone: '13800000002' })
  await admin('PUT', 'branches', { scope: '/north', name: 'North' })
  await admin('PUT', `offices/${office}/pnrs/HX3K7`, { owner: 'airagent' })
  tokens.airagent = await server.signIn('airagent')
  await confirmEmail(context, 'airagent')
  await server.call(tokens.airagent, 'PUT', 'agency/notice-preferences', { kinds: [{ kind: 'task_failed', page: true, email: true }] })

  await admin('POST', 'members', { username: 'departed', password, offices: [office] })
  // A deleted member is remembered only if money has moved.
  for (const [kind, amount] of [['recharge', '10'], ['deduction', '-10']]) await admin('POST', 'members/departed/funds', { kind, amount, remark: 'trial' })
  await admin('DELETE', 'members/departed')
  context.secrets.deleted_terminal = (await admin('POST', 'terminals', { office, pid: 'P2' })).terminal_id
  await admin('DELETE', `terminals/${context.secrets.deleted_terminal}`)
  await admin('POST', 'announcements', { title: 'Maintenance', text: 'The host is offline on Sunday night.' })
}

export async function seedFlightTasks(context) {
  const { server, clock, secrets } = context
  const admin = asAdmin(context)
  const { terminal_id: id } = await admin('POST', 'terminals', { office, pid: 'P1', simple: true })
  secrets.simple_terminal = { id, secret: (await admin('POST', `terminals/${id}/secret`)).secret }
  const send = (target, fields) => server.terminalCall(secrets.simple_terminal, target, fields)
  const take = async (type, params) => {
    await submit(context, type, params)
    return (await waitFor(type, () => send('/api/get_task', {}))).taskId
  }
  const report = (task, fields) => send('/api/report_result', { task_id: task, status: 'DONE', result: {}, ...fields })

  const booking = { ...flight(clock), passengers, extra: { customerOrder: 'A-1001' } }
  await report(await take('book_pnr', booking), { result: { pnr: 'HX3K9', fare: 1234.56 } })
  await report(await take('issue_ticket', { pnr: 'HX3K9' }), { fare: '1200' })
  await report(await take('cancel_passenger', { pnr: 'HX3K9', passengers }), { result: { refund: 100.5 } })
  await report(await take('book_pnr', booking), { status: 'UNKNOWN' }) // stays in manual review

  // The next poll gives this task up, so its report is late.
  const late = await take('book_pnr', booking)
  await send('/api/get_task', {})
  await report(late, { result: { pnr: 'HX3K8' } })

  // This task is withdrawn while it runs, and its second report contradicts the first.
  const withdrawn = await take('query_av', flight(clock))
  await admin('POST', `tasks/${withdrawn}/cancel`)
  await report(withdrawn, { status: 'FAILED' })
  await report(withdrawn)

  await admin('PUT', `terminals/${id}/watch`)
  const screen = { kind: 'png', body: png(16, 16, () => Buffer.alloc(3 * 16, 40)).toString('base64') }
  await report(await take('query_av', flight(clock)), { status: 'FAILED', screen })
  await admin('POST', `terminals/${id}/screens`)
}

// Its terminal is offline, so the task waits.
export async function seedPendingFlightTask(context) {
  context.secrets.pending_flight_task = await submit(context, 'query_av', flight(context.clock))
}
