// The agent's tasks, with the walk as their terminal, and what the agent's funds and notices must show.
import { randomUUID } from 'node:crypto'
import { signedHeaders } from '../drill/agency-caller.mjs'
import { dateOf } from './company.mjs'
import { sum } from './prices.mjs'
import { kiosks, refundedToAgency } from './resellers.mjs'
import { until } from './stage.mjs'

export const agentFunds = 100_000_000

/** Returns what signs the terminal's calls. */
export async function enrolTerminal(stage) {
  await stage.call('boss', 'POST', 'admin/agency/members/agent/funds', { kind: 'recharge', amount: String(agentFunds / 100), remark: 'Bank' })
  const { terminal_id: key } = await stage.call('boss', 'POST', 'admin/agency/terminals', { office: 'ALD001', pid: 'T1' })
  const { code } = await stage.call('boss', 'POST', `admin/agency/terminals/${key}/invitation`)
  return { key, secret: (await stage.call(null, 'POST', 'agent/enrol', { code })).data.secret }
}

async function terminalCall({ stage }, target, fields) {
  const body = JSON.stringify(fields)
  let answer
  // After a restore the server refuses the times of its first ten seconds with 42901. A clock that is ahead waits less,
  // but more than ten seconds ahead of the server's is refused.
  await until('the server to take signed calls', async () => {
    const serverTime = Date.parse((await stage.http.call('GET', '/healthz')).headers.date) / 1000
    const headers = signedHeaders({ ...stage.terminal, target, body, id: randomUUID(), time: serverTime + 9 })
    answer = await stage.http.call('POST', target, { body, headers })
    return answer.body?.code !== 42901
  })
  if (answer.body?.code !== 0) throw new Error(`${target}: ${answer.text}`)
  return answer.body.data
}

/** Has the terminal type the commands for a task, and returns the last screen. Its report names no fare: the host knows it. */
export async function runTask(world, type, params, commands) {
  await terminalCall(world, '/api/v1/agent/register', { version: '1', system: 'walk', features: ['booking_options', 'change_ticket'] })
  await world.call('agent', 'POST', 'tasks', { type, params })
  const { taskId, leaseId } = await terminalCall(world, '/api/get_task', { wait: 20 })
  const screen = await terminalCall(world, '/api/v1/agent/host/commands', { text: ['IG', 'SI:ALD001', `RT${params.pnr}`, ...commands].join('^') })
  await terminalCall(world, '/api/report_result', { task_id: taskId, leaseId, status: screen.code === 'ok' ? 'DONE' : 'FAILED' })
  if (screen.code !== 'ok') throw new Error(`${type} ${commands}: ${screen.text}`)
  return screen.data
}

export const rideParameters = ({ service, day, from, to }) => ({ from, to, date: dateOf(day), train: service, class: 'O' })

/** [what, found, expected] */
export async function agentBalance(world) {
  // Reading a statement credits the refunds that are due, which the server otherwise does once a minute.
  await world.call(kiosks[0], 'GET', 'admin/counter/account/statement')
  const { balance } = await world.call('agent', 'GET', 'agency/me')
  const net = sum([...world.bookings.values()].filter(({ pnr }) => pnr), (booking) => (booking.paidByTasks ?? 0) - refundedToAgency(booking))
  return ["the agent's funds", Math.round(100 * Number(balance)), agentFunds - net]
}

/** The trains of the PNR's newest disruption notice, and those of its tickets. */
export async function noticedTrains(world, { pnr, live }) {
  const { disruptions: [newest] } = await world.call('agent', 'GET', `agency/disruptions?reference=${pnr}`)
  const trains = (all) => [...new Set(all)].sort()
  return [newest && trains(newest.details.legs.map(({ train }) => train)), trains(live.map(({ service }) => service))]
}
