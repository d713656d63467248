// What agencies buy it for: a signed request becomes a task, a terminal types it at the host, seats and tickets are real, and the answer comes back.
import { Caller, newId } from './agency-caller.mjs'
import { Agency, agencySettings, feeOf, office, seatPrice, stationCodes, Terminal } from './agency-office.mjs'
import { Callbacks } from './callbacks.mjs'
import { day, departureOn } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const title = 'agency: eight operations from the signed request to the callback'

const branch = 'BBB002' // another office, that sees a booking only when it is authorised
const [from, to] = [stationCodes(0), stationCodes(4)]

// One agency's program, and all that it asked.
class Customer {
  constructor(agency, callbacks, caller) {
    Object.assign(this, { agency, callbacks, caller, asked: [] })
  }
  async has(operation, parameters) {
    const id = newId()
    const answer = await this.caller.ask(operation, parameters, id)
    if (answer.code !== 0) throw new Error(`${operation}: ${JSON.stringify(answer)}`)
    this.asked.push({ operation, parameters, id, task: answer.taskId })
    return this.callbacks.of(answer.taskId)
  }
}

const isDone = (said) => said.status === '已完成' && said.code === 0

// Everything that one can have done, on a day whose train nobody else takes.
async function haveAllDone(check, customer, date, documents) {
  const { agency } = customer
  const way = { from, to, date }
  const free = async () => (await departureOn(agency.client, from, to, date)).available
  const orderOf = async (said) => (await agency.orders()).find((o) => o.order_id === said.result.order_id)
  const passengers = [{ name: '张三', idNo: documents[0], idType: 'PP' }, { name: 'LI/SI', idNo: documents[1], idType: 'PP' }]
  const book = (who) => customer.has('book_pnr', { ...way, train: 'X1', class: 'O', passengers: who, contact: '13800000000' })

  const found = await customer.has('query_av', way)
  const seats = found.result.lines[0]
  check('query_av tells which trains have seats', isDone(found) && seats.train === 'X1' && JSON.stringify(seats).includes('"free":100'), JSON.stringify(found))

  const booked = await book(passengers)
  const held = await orderOf(booked)
  const names = held?.tickets.map((t) => t.passenger.name).join()
  check('book_pnr holds seats in the book of seats', isDone(booked) && held?.status === 'RESERVED' && names === '张三,LI SI' && (await free()) === 98, JSON.stringify([booked, held]))
  const { pnr } = booked.result

  const read = await customer.has('extract_pnr', { pnr })
  check('extract_pnr shows the booking', isDone(read) && read.result.names.join() === '张三,LI/SI' && read.result.status === 'RESERVED', JSON.stringify(read))

  const seenByBranch = async () => (await agency.type(`SI:${branch}^RT${pnr}`, agency.clerk)).code
  const before = await seenByBranch()
  const authorized = await customer.has('authorize_pnr', { pnr, office: branch })
  check('authorize_pnr lets another office read it', isDone(authorized) && before === 'needs_authority' && (await seenByBranch()) === 'ok', `${before} ${JSON.stringify(authorized)}`)

  const purse = await agency.balance()
  const issued = await customer.has('issue_ticket', { pnr })
  const ticketed = await orderOf(booked)
  check('issue_ticket pays and issues real tickets', isDone(issued) && ticketed.status === 'TICKETED' && purse === (await agency.balance()), JSON.stringify([issued, ticketed]))

  const told = await customer.has('extract_ticket_no', { pnr })
  const numbers = new Set(told.result.tickets.map((t) => t.number))
  check('extract_ticket_no tells a number for each', isDone(told) && numbers.size === 2, JSON.stringify(told))

  const left = await customer.has('cancel_passenger', { pnr, passengers: [{ name: '张三' }] })
  const states = (await orderOf(booked)).tickets.map((t) => t.status).join()
  check('cancel_passenger refunds one of the two', isDone(left) && states === 'REFUNDED,TICKETED' && (await free()) === 99, `${states} ${JSON.stringify(left)}`)

  const second = await book([{ name: '王五', idNo: documents[2], idType: 'PP' }])
  const cancelled = await customer.has('cancel_pnr', { pnr: second.result.pnr })
  check('cancel_pnr gives the seat back', isDone(cancelled) && (await orderOf(second)).status === 'CANCELLED' && (await free()) === 99, JSON.stringify(cancelled))

  const none = await customer.has('extract_pnr', { pnr: 'ZZZZZ9' })
  check('what cannot be done says why, by number', none.status === '失败' && none.code === 40402, JSON.stringify(none))
}

// What it should have cost, from what was asked alone; and all three records of it.
async function settle(check, agency, customers, paidIn) {
  const tasks = await agency.pages('/api/v1/tasks', 'tasks')
  const asked = customers.flatMap((c) => c.asked)
  const done = tasks.filter((t) => t.state === 'DONE')
  const refunded = (await agency.orders()).reduce((sum, o) => sum + o.refunded.amount / 100, 0)
  const cost = done.reduce((sum, t) => sum + feeOf(t.type) + (t.type === 'issue_ticket' ? 2 * seatPrice : 0), 0) - refunded
  check(`${asked.length} requests are ${asked.length} tasks, all but ${customers.length} done`, tasks.length === asked.length && done.length === asked.length - customers.length, `${tasks.length} ${done.length}`)
  const account = await agency.member()
  check(`the balance is what was paid in less ${cost.toFixed(2)}`, Number(account.balance) === paidIn - cost && Number(account.held) === 0, JSON.stringify(account))
  const entries = await agency.pages('/api/v1/agency/entries', 'entries')
  const sum = (name) => Math.round(entries.reduce((n, e) => n + Number(e.amount) * ((e.to === name) - (e.from === name)), 0) * 10_000) / 10_000
  check('so say the entries of the account', sum('cash') === Number(account.balance) && sum('revenue') + sum('fares') === cost && sum('held') === 0, `${sum('cash')} ${sum('revenue')} ${sum('fares')}`)
  const { days } = await agency.told('GET', `/api/v1/agency/days?from=${day(-1)}&until=${day(0)}`, undefined, agency.user)
  const isEven = (d) => Math.abs(Number(d.opening) + Number(d.credits) - Number(d.debits) - Number(d.closing)) < 1e-4
  check('and the statement of the day', days.at(-1)?.closing === account.balance && days.every(isEven), JSON.stringify(days))
}

// Whoever got no answer asks again; whoever listened in asks again, too.
async function askAgain(check, agency, customers, server) {
  const state = async () => JSON.stringify([await agency.member(), (await agency.orders()).length, (await agency.pages('/api/v1/tasks', 'tasks')).length])
  const before = await state()
  const again = []
  for (const { caller, asked } of customers) {
    for (const { operation, parameters, id, task } of asked) {
      const answer = await caller.ask(operation, parameters, id)
      again.push(answer.taskId === task && answer.replayed === true && ['已完成', '失败'].includes(answer.data.status))
    }
  }
  check('each request sent again gets the first answer, and changes nothing', again.every(Boolean) && (await state()) === before, `${again}`)
  const { caller, asked: [first] } = customers[0]
  const other = await caller.ask('extract_pnr', { pnr: 'ABCDE9' }, first.id)
  const forged = await caller.send(caller.drawUp('extract_pnr', { pnr: 'ABCDE9' }, newId(), 'sk_guessed'))
  check('its id is worth nothing for another request, and another secret neither', other.code === 40901 && forged.code === 40101, `${other.code} ${forged.code}`)

  const looks = customers.map((c) => ({ caller: c.caller, request: c.caller.drawUp('task_status', { task_id: c.asked[0].task }) }))
  const writes = customers.map((c) => ({ caller: c.caller, request: c.caller.drawUp('cancel_pnr', { pnr: 'ABCDE9' }) }))
  const all = async (requests) => Promise.all(requests.map(({ caller, request }) => caller.send(request)))
  const codes = async (requests) => (await all(requests)).map((a) => a.code).join()
  const [fresh, replayed] = [await codes(looks), await codes(looks)]
  const made = await all(writes)
  await server.stop()
  await server.start()
  const later = await codes(looks)
  const known = (await all(writes)).map((a) => a.taskId).join()
  check('a look that was recorded is refused, after a restart, too', fresh === '0,0' && replayed === '40901,40901' && !later.split(',').includes('0'), `${fresh} ${replayed} ${later}`)
  check('a write that was recorded is no new task after it', known === made.map((a) => a.taskId).join(), known)
  const ends = await Promise.all(made.map((a) => customers[0].callbacks.of(a.taskId)))
  check('terminals go on after it', ends.every((e) => e.code === 40402), JSON.stringify(ends))
}

export async function drill(check) {
  const folder = newFolder('agency')
  importLine(folder, { seats: 100, code: stationCodes })
  const server = new Server(`${folder}/data`, ...agencySettings)
  await server.start()
  const agency = new Agency(server)
  const paidIn = 10_000
  await agency.open({ paidIn })
  agency.clerk = await agency.client.signIn('clerk')
  run('staff', 'appoint', 'clerk', '--role', 'clerk', '--data', `${folder}/data`)
  await agency.told('PUT', '/api/v1/admin/agency/members/clerk', { status: 'active' })
  await agency.openOffice(branch, 'clerk')
  const callbacks = new Callbacks()
  await callbacks.open()
  callbacks.refusals = 1 // the first one has to come again

  const terminals = []
  for (const pid of ['A1', 'A2']) terminals.push(new Terminal(folder, await agency.newTerminal(pid), server.port))
  for (const each of terminals) each.start()
  await Promise.all(terminals.map((t) => t.works()))
  check(`two terminals work for ${office}`, true)

  const customers = []
  for (const tier of ['hmac', 'raw']) {
    const key = await agency.newKey(tier)
    customers.push(new Customer(agency, callbacks, new Caller(server.port, 'publisher', key, callbacks.urlFor(tier, key))))
  }
  for (const [i, customer] of customers.entries()) {
    console.log(`    signed ${['by parameters', 'as it is sent'][i]}`)
    await haveAllDone(check, customer, day(3 + i), [1, 2, 3].map((n) => `E${10_000_000 + 10 * i + n}`))
  }
  check('every callback is signed both ways, and a changed one is not', callbacks.heard.every((h) => h.isSigned && !h.isForged))
  const first = callbacks.heard.filter((h) => h.id === callbacks.heard[0].id)
  check('one that was turned away came again under its id', first.map((h) => h.isTaken).join() === 'false,true', JSON.stringify(first))

  await settle(check, agency, customers, paidIn)
  await askAgain(check, agency, customers, server)
  const stopped = await Promise.all(terminals.map((t) => t.stop()))
  check('terminals stop cleanly', stopped.every((code) => code === 0), terminals.map((t) => t.output).join('\n'))
  callbacks.close()
  for (const each of customers) each.caller.close()
  agency.close()
  const ended = await server.stop()
  const verified = server.verify()
  check('the server stops cleanly, and both books are whole', ended.code === 0 && verified.clean, verified.out + verified.err)
  removeFolder(folder)
}
