// Terminals are killed at every call of each of the eight operations, and the server now and then: each task is done once and paid once.
import http from 'node:http'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { Agency, agencySettings, feeOf, office, stationCodes, Terminal } from './agency-office.mjs'
import { day } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'agency-deaths: terminals killed at each step, nothing twice'

const branch = 'BBB002'
const [from, to] = [stationCodes(0), stationCodes(4)]
const hostDay = () => {
  const [, month, date] = day(5).split('-')
  return date + ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'][month - 1]
}

// The way from a terminal to the server. It counts the calls from the one that brings a task on, and at one of them the terminal dies: before the server hears of it,
// or before the terminal hears the answer.
class Way {
  constructor(serverPort) {
    this.serverPort = serverPort
    this.agent = new http.Agent({ keepAlive: true })
    this.server = http.createServer((request, response) => this.pass(request, response).catch(() => response.destroy()))
  }
  async open() {
    this.server.listen(0, '127.0.0.1')
    await once(this.server, 'listening')
    this.port = this.server.address().port
  }
  // `strike` ends the terminal.
  arm(step, isHeard, strike) {
    Object.assign(this, { step, isHeard, strike, calls: 0, hasStruck: false })
  }
  isTime(isHeard) {
    return !this.hasStruck && this.calls === this.step && this.isHeard === isHeard
  }
  die(response) {
    this.hasStruck = true
    this.strike()
    response.destroy()
  }
  async pass(request, response) {
    const parts = []
    for await (const part of request) parts.push(part)
    if (this.calls > 0) ++this.calls
    if (this.isTime(false)) return this.die(response)
    const answer = await this.forward(request, Buffer.concat(parts))
    if (this.calls === 0 && this.step > 0 && request.url === '/api/get_task' && JSON.parse(answer.body).data) this.calls = 1
    if (this.isTime(true)) return this.die(response)
    response.writeHead(answer.status, { 'content-type': 'application/json', 'content-length': answer.body.length }).end(answer.body)
  }
  forward({ method, url, headers }, body) {
    return new Promise((resolve, reject) => {
      const request = http.request({ host: '127.0.0.1', port: this.serverPort, method, path: url, headers, agent: this.agent })
      request.on('error', reject)
      request.on('response', async (response) => {
        try {
          const parts = []
          for await (const part of response) parts.push(part)
          resolve({ status: response.statusCode, body: Buffer.concat(parts) })
        } catch (error) {
          reject(error)
        }
      })
      request.end(body)
    })
  }
  close() {
    this.agent.destroy()
    this.server.closeAllConnections()
    this.server.close()
  }
}

let people = 0
// Whoever travels does so once, so a second booking would be seen.
const nextPerson = () => {
  const n = ++people
  const letters = [...String(n).padStart(5, '0')].map((digit) => String.fromCharCode(65 + Number(digit))).join('')
  return { name: `DRILL/${letters}`, idNo: `E${20_000_000 + n}`, idType: 'PP' }
}

// What each is about, and how the order of its first passenger stands when it was done once: '' there is none.
const operations = {
  query_av: { isBooked: false, tickets: '' },
  extract_pnr: { tickets: 'RESERVED,RESERVED' },
  extract_ticket_no: { isTicketed: true, tickets: 'TICKETED,TICKETED' },
  book_pnr: { isBooked: false, tickets: 'RESERVED,RESERVED' },
  authorize_pnr: { more: { office: branch }, tickets: 'RESERVED,RESERVED' },
  cancel_pnr: { tickets: 'CANCELLED,CANCELLED' },
  issue_ticket: { tickets: 'TICKETED,TICKETED' },
  cancel_passenger: { isTicketed: true, tickets: 'REFUNDED,TICKETED' },
}

// A terminal with its own way to the server, and what it was given to do.
class Desk {
  constructor(agency, folder, invited) {
    Object.assign(this, { agency, invited, way: new Way(agency.server.port), done: [] })
    this.folder = folder
  }
  async open() {
    await this.way.open()
    this.terminal = new Terminal(this.folder, this.invited, this.way.port)
    this.terminal.start()
    await this.terminal.works()
  }

  async type(text, idempotencyKey) {
    const shown = await this.agency.insist('POST', `/api/v1/host/sessions/D${this.invited.id}/commands`, { text, idempotencyKey })
    if (shown.code !== 'ok') throw new Error(`${text}: ${shown.text}`)
    return shown
  }

  // As somebody at the host does it, before the task.
  async booked(passengers, isTicketed) {
    const names = passengers.map((p, i) => `NM1${p.name}^SSR FOID CR HK/PP${p.idNo}/P${i + 1}`).join('^')
    const text = `SI:${office}^SS:X1/O/${hostDay()}/${from}${to}/${passengers.length}^${names}^CT1^@`
    const made = await this.type(text, `book-${passengers[0].idNo}`)
    if (isTicketed) await this.type(`SI:${office}^RT${made.data.pnr}^ETDZ:1`, `pay-${passengers[0].idNo}`)
    return { pnr: made.data.pnr, fare: made.data.total }
  }

  async parametersOf(type, passengers) {
    const { isBooked = true, isTicketed, more } = operations[type]
    const journey = { from, to, date: day(5), train: 'X1', class: 'O' }
    if (!isBooked) return type === 'query_av' ? journey : { ...journey, passengers }
    const { pnr, fare } = await this.booked(passengers, isTicketed)
    return { pnr, ...more, ...(type === 'issue_ticket' ? { maxFare: fare } : {}), ...(type === 'cancel_passenger' ? { passengers: [{ name: passengers[0].name }] } : {}) }
  }

  strike() {
    this.isBack = this.terminal.stop('SIGKILL').then(() => this.terminal.start())
  }

  // One task, during which the terminal dies at that step. False: it was over before that.
  async survives(type, step, isHeard) {
    const passengers = [nextPerson(), nextPerson()]
    const body = { type, params: await this.parametersOf(type, passengers), terminals: [this.invited.id] }
    this.way.arm(step, isHeard, () => this.strike())
    const task = await this.agency.insist('POST', '/api/v1/tasks', body)
    const one = { type, step, isHeard, name: passengers[0].name.replace('/', ' '), task: task.task_id, pnr: body.params.pnr }
    this.done.push(one)
    one.state = await this.endOf(task.task_id)
    return this.way.hasStruck
  }

  async endOf(task, within = 180) {
    let state = ''
    for (const end = Date.now() + within * 1000; Date.now() < end; await sleep(100)) {
      state = (await this.agency.insist('GET', `/api/v1/tasks/${task}`)).state
      if (['DONE', 'FAILED', 'CANCELLED', 'EXPIRED', 'MANUAL'].includes(state)) break
    }
    return state
  }

  async close() {
    await this.isBack
    await this.terminal.stop()
    this.way.close()
  }
}

// The user's requests outlive the server.
class PatientAgency extends Agency {
  async insist(method, path, body) {
    const key = `insists-${++this.keys}`
    for (;; await sleep(200)) {
      const answer = await this.client.call(method, path, { body, token: this.user, key }).catch(() => ({ status: 0 }))
      if (answer.status >= 200 && answer.status < 300) return answer.body
      if (answer.status >= 400 && answer.status < 500) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`)
    }
  }
}

// The first call that counts is the one that brings the task: unless its answer arrives there is nothing to interrupt.
async function dieAtEachStep(desk, type, isHeard, { every, skipped }) {
  for (let step = (isHeard ? 1 : 2) + skipped; await desk.survives(type, step, isHeard); step += every);
}

async function dieAnywhere(desk, until) {
  const types = Object.keys(operations)
  while (!until.isOver) {
    await desk.survives(types[Math.floor(Math.random() * types.length)], 1 + Math.floor(Math.random() * 14), Math.random() < 0.5)
  }
}

async function audit(check, agency, tasks, start) {
  const orders = await agency.orders()
  const ordersOf = (name) => orders.filter((o) => o.tickets.some((t) => t.passenger.name === name))
  const known = new Map((await agency.pages('/api/v1/tasks', 'tasks')).map((t) => [t.task_id, t]))
  const wrong = (is) => tasks.filter((t) => !is(t)).map((t) => JSON.stringify({ ...t, known: known.get(t.task), orders: ordersOf(t.name).map((o) => o.tickets.map((ticket) => ticket.status)) }))
  const all = (what, is) => {
    const found = wrong(is)
    check(what, found.length === 0, `${found.length}: ${found[0]}`)
  }
  all('every task is done', (t) => t.state === 'DONE')
  all('in the book of seats each was done once', (t) => {
    return ordersOf(t.name).map((o) => o.tickets.map((ticket) => ticket.status).join()).join('|') === operations[t.type].tickets
  })
  all('each is paid once', (t) => Number(known.get(t.task).fee_paid) === feeOf(t.type))
  const account = await agency.member()
  const paid = [...known.values()].reduce((sum, t) => sum + Number(t.fee_paid) + Number(t.fare_paid), 0)
  check('and the user has the rest', Math.abs(start.paidIn - paid - account.balance) < 1e-6 && Number(account.held) === 0, `${paid} ${JSON.stringify(account)}`)
  const spent = orders.filter((o) => ['TICKETED', 'REFUNDED'].includes(o.status)).reduce((sum, o) => sum + o.total.amount - o.refunded.amount, 0)
  const byTasks = Math.round(100 * [...known.values()].reduce((sum, t) => sum + Number(t.fare_paid), 0))
  check('each ticket is paid once, by its task or by the office', start.purse - (await agency.balance()) + byTasks === spent, `${start.purse - (await agency.balance())} ${spent}`)
}

export async function drill(check, { short }) {
  const folder = newFolder('agency-deaths')
  importLine(folder, { seats: 2000, code: stationCodes })
  const server = new Server(`${folder}/data`, ...agencySettings, '--hold-seconds', '7200')
  await server.start()
  const agency = new PatientAgency(server)
  const start = { paidIn: 1_000_000 }
  await agency.open({ paidIn: start.paidIn, settings: { 'leases.length': 15 } })
  await agency.openOffice(branch, 'publisher')
  start.purse = await agency.balance()

  const lives = Object.keys(operations).flatMap((type) => [false, true].map((isHeard) => ({ type, isHeard })))
  const desks = []
  for (const i of lives.keys()) desks.push(new Desk(agency, folder, await agency.newTerminal(`D${i}`)))
  await Promise.all(desks.map((d) => d.open()))

  await Promise.all(lives.map(({ type, isHeard }, i) => dieAtEachStep(desks[i], type, isHeard, { every: short ? 15 : 1, skipped: short ? (3 * i) % 15 : 0 })))
  const steps = desks.flatMap((d) => d.done).length - desks.length
  check(`terminals died ${steps} times, each at another step`, steps >= (short ? 5 : 80))

  const until = { isOver: false }
  const work = desks.map((d) => dieAnywhere(d, until))
  const kills = short ? 1 : 10
  for (let i = 0; i < kills; ++i) {
    await sleep(3_000 + Math.random() * (short ? 1_000 : 20_000))
    await server.kill()
    await server.start()
  }
  until.isOver = true
  const back = Date.now()
  await Promise.all(work)
  console.log(`    the last task ended ${Math.round((Date.now() - back) / 1000)} s after the last start of the server`)
  const tasks = desks.flatMap((d) => d.done)
  check(`and ${tasks.length - steps - desks.length} tasks more, while the server was killed ${kills} times`, true)

  await audit(check, agency, tasks, start)
  await Promise.all(desks.map((d) => d.close()))
  agency.close()
  const ended = await server.stop()
  const verified = server.verify()
  check('both books are whole', ended.code === 0 && verified.clean, verified.out + verified.err)
  removeFolder(folder)
}
