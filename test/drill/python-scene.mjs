// The setting of the drill agency-python: a server without a timetable, a reservation system, and Python terminals.
import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Caller, newId } from './agency-caller.mjs'
import { Agency } from './agency-office.mjs'
import { day } from './client.mjs'
import { example, helper, openRelay, Python } from './python-terminal.mjs'
import { ReservationSystem } from './reservation-system.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'

const admin = '/api/v1/admin/agency'
export const maxFare = 5000
export const [paidIn, fee] = [200_000, 0.5]
export const trip = {
  segments: [
    { from: 'PEK', to: 'SHA', date: day(7), airline: 'CA', flight: 'CA1501', cabin: 'Y' },
    { from: 'SHA', to: 'PEK', date: day(10), airline: 'MU', flight: 'MU5101', cabin: 'Y' },
  ],
  passengers: [
    { name: '张三', idType: 'PP', idNo: 'E12345678', type: 'ADT' },
    { name: 'ZHANG/XIAO', idType: 'PP', idNo: 'E23456789', type: 'CHD', birthday: day(-3000) },
  ],
  extra: { tourCode: 'A&B "1"', remarks: [{ n: 1 }] },
}

export async function until(what, holds) {
  for (const end = Date.now() + 60_000; !(await holds()); await sleep(100)) {
    if (Date.now() > end) throw new Error(`waited in vain until ${what}`)
  }
}

async function freePort() {
  const probe = createServer().listen(0, '127.0.0.1')
  await once(probe, 'listening')
  const { port } = probe.address()
  await once(probe.close(), 'close')
  return port
}

export class Scene {
  cleanUps = []
  // By request id: { step, action }. The action runs once. Unless it returns false, the call that reached the step is dropped.
  traps = new Map()
  requestIds = new Map()

  async open() {
    this.folder = newFolder('python')
    this.cleanUps.push(() => removeFolder(this.folder))
    const callbackPort = await freePort()
    this.callbackUrl = `http://127.0.0.1:${callbackPort}/done`
    this.server = new Server(join(this.folder, 'data'), '--agency-only', '--callback-network', '127.0.0.1/32', '--callback-port', String(callbackPort))
    await this.server.start()
    this.cleanUps.push(() => this.server.kill())
    await this.openAgency()
    this.receiver = this.python([example('callback.py')], { CHEPIAO_WEBHOOK_SECRET: this.key.webhook_secret, CALLBACK_PORT: callbackPort }).start()
    this.host = this.closing(new ReservationSystem(join(this.folder, 'writes.jsonl')))
    await this.host.open((step, task) => this.reach(step, task))
  }

  async openAgency() {
    const agency = this.closing(new Agency(this.server))
    this.api = (method, path, body) => agency.told(method, admin + path, body)
    this.member = () => agency.member()
    agency.staff = await agency.client.signIn('head')
    run('staff', 'appoint', 'head', '--data', this.server.data)
    agency.user = await agency.client.signIn('publisher')
    run('staff', 'appoint', 'publisher', '--role', 'clerk', '--data', this.server.data)
    await this.api('PUT', '/members/publisher', { status: 'active' })
    await this.api('POST', '/prices', { charged: 'on_success', tiers: [{ from: 0, fee: String(fee) }] })
    await this.api('POST', '/members/publisher/funds', { kind: 'recharge', amount: String(paidIn), remark: 'cash' })
    await this.api('PUT', '/settings/leases.verifications', { value: '1' })
    await this.api('PUT', '/settings/signing.requests_per_minute', { value: '60000' })
    this.key = await agency.newKey('raw')
    this.caller = this.closing(new Caller(this.server.port, 'publisher', this.key, this.callbackUrl))
    this.clientEnv = { CHEPIAO_SERVER: `http://127.0.0.1:${this.server.port}`, CHEPIAO_KEY: this.key.api_key, CHEPIAO_SECRET: this.key.secret }
  }

  closing(thing) {
    this.cleanUps.push(() => thing.close())
    return thing
  }

  python(...args) {
    const program = new Python(this.folder, ...args)
    this.cleanUps.push(() => program.stop())
    return program
  }

  async reach(step, task) {
    const trap = this.traps.get(this.requestIds.get(task))
    if (trap?.step !== step) return false
    this.traps.delete(this.requestIds.get(task))
    return (await trap.action()) ?? true
  }

  // Each has an office of its own, so that it verifies only its own tasks.
  async addTerminal(office, simple) {
    await this.api('PUT', `/offices/${office}`, { name: office, kind: 'air' })
    await this.api('PUT', `/offices/${office}/users/publisher`, {})
    return (await this.api('POST', '/terminals', { office, pid: 'A1', simple })).terminal_id
  }

  async startTerminal(name, office, { simple, withPackage }) {
    const id = await this.addTerminal(office, simple)
    let held
    const relay = this.closing(await openRelay(this.server.port, {
      // An ordinary terminal is stopped at its next call: a task lost in transit would wait out its lease.
      onRequest: ({ path, fields }) =>
        path === '/api/report_result' ? this.reach('during the report', fields.task_id) : path.endsWith('/heartbeat') && this.reach('after the poll', held),
      onResponse: ({ path, fields }, { data }) => {
        if (path === '/api/report_result') return this.reach('after the report', fields.task_id)
        if (path !== '/api/get_task' || !data) return false
        held = data.taskId
        this.requestIds.set(held, data.requestId)
        return simple && this.reach('after the poll', held)
      },
    }))
    const env = { RESERVATIONS: this.host.url, CHEPIAO_SERVER: relay.url, CHEPIAO_TERMINAL: id }
    if (simple) env.CHEPIAO_SECRET = (await this.api('POST', `/terminals/${id}/secret`)).secret
    const identity = simple ? ['--terminal', id] : ['--code', (await this.api('POST', `/terminals/${id}/invitation`)).code]
    const words = withPackage ? [helper('package_terminal.py'), '--server', relay.url, '--folder', office, ...identity] : [example('simple_terminal.py')]
    return { name, id, simple, program: this.python(words, env, { withPackage }).start() }
  }

  async submit(terminal, type, trap) {
    const pnr = type === 'book_pnr' ? undefined : this.host.book(trip).pnr
    const params = { book_pnr: trip, cancel_passenger: { pnr, passengers: trip.passengers.slice(1) }, issue_ticket: { pnr, maxFare: String(maxFare) }, authorize_pnr: { pnr, office: 'SHA002' } }
    const requestId = newId()
    this.traps.set(requestId, trap)
    const answer = await this.caller.ask(type, { ...(params[type] ?? { pnr }), terminals: [terminal.id] }, requestId)
    if (answer.code !== 0) throw new Error(`${type}: ${JSON.stringify(answer)}`)
    return answer.taskId
  }

  // All tasks by id, once no terminal has anything left to do.
  async settled() {
    let tasks
    await until('all tasks have ended or need review', async () => {
      tasks = (await this.api('GET', '/tasks?limit=500')).tasks
      return tasks.every(({ state }) => ['DONE', 'FAILED', 'MANUAL'].includes(state))
    })
    return new Map(tasks.map((task) => [task.task_id, task]))
  }

  async close() {
    for (const cleanUp of this.cleanUps.reverse()) await cleanUp()
  }
}
