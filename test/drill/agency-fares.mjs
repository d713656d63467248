// An agency that follows the manual and nothing more: who pays and is refunded, and what callers are told.
import { once } from 'node:events'
import http from 'node:http'
import { Caller, newId, signedHeaders } from './agency-caller.mjs'
import { Agency, agencySettings, fees, office, seatPrice, stationCodes, Terminal } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { day } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency-fares: one balance pays, refunds reach the payer, and terminals cannot change either'

const journey = { from: stationCodes(0), to: stationCodes(4), date: day(3), train: 'X1', class: 'O' }
const person = (name, n) => ({ name, idNo: `E${20_000_000 + n}`, idType: 'PP' })
const show = (...values) => JSON.stringify(values)

// A terminal written from docs/agencies/terminals.md.
class OwnTerminal {
  constructor(client) {
    this.client = client
  }
  async enrol({ code }) {
    this.own = (await this.client.call('POST', '/api/v1/agent/enrol', { body: { code } })).body.data
  }
  async call(target, fields) {
    const body = JSON.stringify(fields)
    const headers = signedHeaders({ target, body, key: this.own.terminalId, secret: this.own.secret, id: newId() })
    const answer = (await this.client.call('POST', target, { body, headers })).body
    if (answer.code !== 0) throw new Error(`${target}: ${show(answer)}`)
    return answer.data
  }
  take() {
    return this.call('/api/get_task', { wait: 20 })
  }
  report({ taskId, leaseId }, fields) {
    return this.call('/api/report_result', { task_id: taskId, leaseId, ...fields })
  }
  type(text) {
    return this.call('/api/v1/agent/host/commands', { text })
  }
}

async function throughTheAgent(check, { agency, caller, callbacks, balance }) {
  const run = async (operation, parameters) => {
    const answer = await caller.ask(operation, parameters)
    return answer.code === 0 ? callbacks.of(answer.taskId) : answer
  }
  const seatsOf = async (said) => (await agency.orders()).find((o) => o.order_id === said.result.order_id)?.tickets.map((t) => show(t.seat, t.coach, t.passenger.name))
  const booked = await run('book_pnr', { ...journey, passengers: [person('张三', 1), person('李四', 2), person('王五', 3)] })
  const { pnr } = booked.result
  check('a callback names the PNR', booked.pnr === pnr, show(booked))

  const seats = await seatsOf(booked)
  const reduced = await run('cancel_passenger', { pnr, passengers: [{ name: '王五' }] })
  check('a passenger leaves before ticketing, and the others keep their seats and deadline',
    reduced.code === 0 && show(await seatsOf(reduced)) === show(seats.slice(0, 2)) && reduced.result.expires_at === booked.result.expires_at, show(reduced))

  const funded = await balance()
  const issued = await run('issue_ticket', { pnr })
  const ticketed = await balance()
  check('a funded user tickets, though the buyer account is empty', issued.code === 0 && funded - ticketed === 2 * seatPrice + fees.issue_ticket, show(issued, funded, ticketed))

  const left = await run('cancel_passenger', { pnr, passengers: [{ name: '张三' }] })
  const refund = (await agency.orders()).reduce((sum, o) => sum + o.refunded.amount / 100, 0)
  check('the refund goes to the payer, and the result names it',
    refund > 0 && Number(left.result.credited) === refund && (await balance()) - ticketed === refund - fees.other && (await agency.balance()) === 0, show(left, refund))

  const codes = [
    await run('book_pnr', { ...journey, passengers: [{ name: '赵六', idNo: '110101199001011230' }] }),
    await run('query_av', { from: 'QQQ', to: journey.to, date: journey.date }),
    await run('book_pnr', { ...journey, passengers: [person('赵六', 4), person('赵六', 4)] }),
  ].map((said) => said.code)
  check('a wrong ID number, an unknown station and a duplicate have their own codes', codes.join() === '42205,42206,42207', show(codes))

  const alone = await run('book_pnr', { ...journey, passengers: [person('孙七', 5)] })
  const emptied = await run('cancel_passenger', { pnr: alone.result.pnr, passengers: [{ name: '孙七' }] })
  check('the last passenger to leave cancels the booking', emptied.code === 0 && emptied.result.status === 'CANCELLED', show(emptied))
  return (await run('book_pnr', { ...journey, passengers: [person('周八', 6)] })).result.pnr
}

async function throughOwnTerminal(check, { caller, balance }, terminal, unpaid) {
  const status = async ({ taskId }) => (await caller.ask('task_status', { task_id: taskId })).data
  const begin = async (operation, parameters) => {
    const answer = await caller.ask(operation, parameters)
    if (answer.code !== 0) throw new Error(`${operation}: ${show(answer)}`)
    return terminal.take()
  }
  const pay = `SI:${office}^RT${unpaid}^ETDZ:1`
  check('a terminal cannot ticket without a task or a balance', (await terminal.type(pay)).code === 'insufficient_balance')

  const cheap = await begin('issue_ticket', { pnr: unpaid, maxFare: '1' })
  check('nor for more than the task holds', (await terminal.type(pay)).code === 'quote_outdated')
  await terminal.report(cheap, { status: 'FAILED' })

  let before = await balance()
  const denied = await begin('issue_ticket', { pnr: unpaid })
  await terminal.type(pay)
  await terminal.report(denied, { status: 'FAILED' })
  check('tickets that a terminal denies are charged all the same', (await status(denied)).statusCode === 'DONE' && before - (await balance()) === seatPrice + fees.issue_ticket)

  before = await balance()
  const invented = await begin('cancel_passenger', { pnr: unpaid, passengers: [{ name: '周八' }] })
  await terminal.report(invented, { status: 'DONE', result: { refund: '200.00' } })
  check('a refund that this host never made is not credited', before - (await balance()) === fees.other)

  const foreign = await begin('book_pnr', { ...journey, passengers: [person('吴九', 7)] })
  await terminal.report({ taskId: foreign.taskId }, { status: 'DONE', result: { pnr: 'LATE99' } })
  check('a late report is not shown as the result', (await status(foreign)).result === null)
  await terminal.report(foreign, { status: 'DONE', result: { pnr: 'KQ7F3M', fare: '100.00' } })
  check('a PNR inside the result is the PNR of the task', (await status(foreign)).pnr === 'KQ7F3M')
  await terminal.report(await begin('issue_ticket', { pnr: 'KQ7F3M' }), { status: 'DONE', tickets: 2, fare: '100.00' })

  before = await balance()
  const credited = []
  for (const name of ['吴九', '郑十']) {
    const task = await begin('cancel_passenger', { pnr: 'KQ7F3M', passengers: [{ name }] })
    for (let i = 0; i < 2; ++i) await terminal.report(task, { status: 'DONE', result: { refund: '80.00' } })
    credited.push((await status(task)).result.credited)
  }
  check('refunds of another host are credited once, up to the fare', credited.join() === '80.0000,20.0000' && (await balance()) - before === 100 - 2 * fees.other, show(credited))
}

async function atReceipt(check, { agency, caller, balance }, extraPort) {
  const { port } = agency.server
  const query = { from: journey.from, to: journey.to, date: journey.date }
  const ask = async (username, callbackUrl, parameters) => {
    const other = new Caller(port, username, caller.key, callbackUrl)
    const answer = await other.ask('query_av', parameters)
    other.close()
    return answer.code
  }
  const before = await balance()
  const refused = []
  for (const url of ['http://127.0.0.1:9/cb', 'http://[::1]/cb', 'http://127.0.0.1/a b']) refused.push(await ask('publisher', url, query))
  check('a callback URL that cannot be called is refused, at no cost', refused.join() === '40001,40001,40001' && (await balance()) === before, show(refused))
  check('--callback-port allows another port', (await ask('publisher', `http://127.0.0.1:${extraPort}/cb`, query)) === 0)
  check('a user name may have capitals', (await ask('Publisher', '', query)) === 0)
  check('parameters may be packed in biz_content', (await ask('publisher', '', { biz_content: JSON.stringify(query) })) === 0)
  check('but not given twice', (await ask('publisher', '', { biz_content: JSON.stringify(query), to: query.to })) === 40001)
  const key = await agency.newKey('md5')
  check('an MD5 key says that the setting is off', key.warnings?.[0]?.name === 'md5_not_allowed' && caller.key.warnings.length === 0)
}

export async function drill(check) {
  const folder = newFolder('agency-fares')
  importLine(folder, { seats: 100, code: stationCodes })
  const receiver = http.createServer((request, response) => response.end()).unref()
  await once(receiver.listen(0, '127.0.0.1'), 'listening')
  const extraPort = receiver.address().port
  const server = new Server(`${folder}/data`, ...agencySettings, '--callback-port', String(extraPort))
  await server.start()
  const agency = new Agency(server)
  const callbacks = new Callbacks()
  let agent, caller
  try {
    await agency.open({ buyerBalance: 0 })
    await callbacks.open()
    const key = await agency.newKey('hmac')
    caller = new Caller(server.port, 'publisher', key, callbacks.urlFor('fares', key))
    const world = { agency, caller, callbacks, balance: async () => Number((await agency.member()).balance) }
    const invited = await agency.newTerminal('A1')
    agent = new Terminal(folder, invited, server.port)
    agent.start()
    await agent.works()
    const unpaid = await throughTheAgent(check, world)
    await agency.told('PUT', `/api/v1/admin/agency/terminals/${invited.id}`, { mode: 'disabled' })

    const terminal = new OwnTerminal(agency.client)
    await terminal.enrol(await agency.newTerminal('B1'))
    await throughOwnTerminal(check, world, terminal, unpaid).catch((error) => check('the own terminal ran to its end', false, error.message))
    await atReceipt(check, world, extraPort)
  } finally {
    await agent?.stop('SIGKILL')
    if (callbacks.server) callbacks.close()
    caller?.close()
    agency.close()
    await server.stop()
  }
  const verified = server.verify()
  check('both journals verify', verified.clean, verified.out + verified.err)
  removeFolder(folder)
}
