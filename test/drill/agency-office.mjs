// An agency at the drill's operator: its staff, an office that buys, users who publish tasks, and terminals that do them.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client } from './client.mjs'
import { program, run } from './server.mjs'

export const stationCodes = (i) => String.fromCharCode(65 + i).repeat(3)
export const office = 'AAA001'
export const fees = { other: 0.5, book_pnr: 1.25, issue_ticket: 2 }
export const feeOf = (type) => fees[type] ?? fees.other
export const seatPrice = 200 // the drill line's, from end to end
const admin = '/api/v1/admin/agency'

// Callbacks may come to this machine, and one account buys for everybody.
export const agencySettings = ['--callback-network', '127.0.0.0/8', '--unpaid-orders-per-account', '100000', '--open-orders-per-account', '100000']

export class Agency {
  constructor(server, connections = 16) {
    this.server = server
    this.client = new Client(server.port, connections)
    this.keys = 0
  }

  async told(method, path, body, token = this.staff) {
    const key = `agency-${++this.keys}`
    const answer = await this.client.call(method, path, { body, token, key })
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${answer.status} ${answer.text}`)
    return answer.body
  }

  // `user` publishes, `buyer` is the account with which the office buys.
  async open({ paidIn = 10_000, buyerBalance = 100_000_000, settings = {} } = {}) {
    this.staff = await this.client.signIn('head')
    run('staff', 'appoint', 'head', '--data', this.server.data)
    this.user = await this.client.signIn('publisher')
    run('staff', 'appoint', 'publisher', '--role', 'clerk', '--data', this.server.data)
    this.buyer = await this.client.signIn('buyer')
    if (buyerBalance > 0) await this.told('PUT', '/api/v1/admin/balances/buyer', { balance: buyerBalance, was: 0 })
    // Drills make their PNRs up.
    for (const [name, value] of Object.entries({ 'members.outside_pnrs_allowed': true, ...settings })) await this.told('PUT', `${admin}/settings/${name}`, { value: String(value) })
    await this.told('PUT', `${admin}/members/publisher`, { status: 'active' })
    await this.openOffice(office, 'publisher')
    for (const [type, fee] of Object.entries(fees)) {
      await this.told('POST', `${admin}/prices`, { ...(type === 'other' ? {} : { type }), charged: 'on_success', tiers: [{ from: 0, fee: String(fee) }] })
    }
    await this.told('POST', `${admin}/members/publisher/funds`, { kind: 'recharge', amount: String(paidIn), remark: 'cash' })
  }

  async openOffice(number, user) {
    await this.told('PUT', `${admin}/offices/${number}`, { name: `Office ${number}`, station: 'AAA', buyer: 'buyer', contact: '010-1', open: true })
    await this.told('PUT', `${admin}/offices/${number}/users/${user}`, {})
  }

  newKey(tier) {
    return this.told('POST', `${admin}/members/publisher/keys`, { name: tier, tier })
  }

  // Its terminal_id, and the code that makes a machine this terminal.
  async newTerminal(pid) {
    const { terminal_id: id } = await this.told('POST', `${admin}/terminals`, { office, pid })
    return { id, code: (await this.told('POST', `${admin}/terminals/${id}/invitation`)).code }
  }

  // What the office's booking account has in the book of seats, all of it.
  async orders() {
    const all = []
    for (let cursor = ''; cursor !== null;) {
      const page = await this.told('GET', `/api/v1/orders?limit=100${cursor && `&cursor=${encodeURIComponent(cursor)}`}`, undefined, this.buyer)
      all.push(...page.orders)
      cursor = page.next_cursor
    }
    return all
  }

  async balance() {
    return (await this.told('GET', '/api/v1/balance', undefined, this.buyer)).balance.amount
  }

  member() {
    return this.told('GET', '/api/v1/agency/me', undefined, this.user)
  }

  async pages(path, name) {
    const all = []
    for (let next = ''; next !== null;) {
      const page = await this.told('GET', `${path}?limit=500${next && `&before=${encodeURIComponent(next)}`}`, undefined, this.user)
      all.push(...page[name])
      next = page.next
    }
    return all
  }

  // Types at the host as a person does.
  async type(text, token = this.user, workplace = 'DRILL') {
    return this.told('POST', `/api/v1/host/sessions/${workplace}/commands`, { text }, token)
  }

  close() {
    this.client.close()
  }
}

// `chepiao agent` on a machine of its own.
export class Terminal {
  constructor(folder, { id, code }, port) {
    Object.assign(this, { folder: join(folder, `terminal-${id}`), id, code, port, output: '' })
    mkdirSync(this.folder)
  }

  start() {
    const invitation = this.code ? ['--server', `http://127.0.0.1:${this.port}`, '--code', this.code] : []
    this.process = spawn(program, ['agent', '--folder', this.folder, ...invitation], { stdio: ['ignore', 'pipe', 'pipe'] })
    this.ended = once(this.process, 'close')
    for (const stream of [this.process.stdout, this.process.stderr]) stream.on('data', (part) => (this.output += part))
  }

  // Until it says so; the invitation is used up by then.
  async works(within = 30) {
    for (const end = Date.now() + within * 1000; !this.output.includes('works for'); await sleep(20)) {
      if (Date.now() > end || this.process.exitCode !== null) throw new Error(`the terminal does not work: ${this.output}`)
    }
    this.code = undefined
  }

  async stop(signal = 'SIGTERM') {
    this.process.kill(signal)
    return (await this.ended)[0]
  }
}
