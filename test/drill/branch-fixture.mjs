// An operator with two branches. In /north, `owner` and `rival` share a rail and an air office; /south has only its administrator.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { newId, signedHeaders } from './agency-caller.mjs'
import { agencySettings, stationCodes } from './agency-office.mjs'
import { Client, day, departureOn, order } from './client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from './server.mjs'

export const flight = { from: 'PEK', to: 'SHA', date: day(3), flight: 'CA1501', passengers: [{ name: 'LI/NA' }] }
export const errorOf = ({ status, body }) => body?.code ?? status

class User {
  constructor(branches, name, token) {
    Object.assign(this, { branches, name, token })
  }

  call(method, path, body) {
    return this.branches.client.call(method, `/api/v1/${path}`, { token: this.token, body, key: method === 'GET' ? undefined : randomUUID() })
  }

  // The body of a response that has to succeed.
  async ok(method, path, body) {
    const response = await this.call(method, path, body)
    assert(response.status < 300, `${this.name}: ${method} ${path}: ${response.status} ${response.text}`)
    return response.body
  }

  async balance() {
    return Number((await this.ok('GET', 'agency/me')).balance)
  }
}

export class Branches {
  folder = newFolder('branches')
  server = new Server(join(this.folder, 'data'), ...agencySettings)
  travellers = 0

  async user(name, role, scope = '/') {
    const user = new User(this, name, await this.client.signIn(name))
    if (role) await this.boss.ok('PUT', 'admin/grants', { username: name, role, scope })
    return user
  }

  async start() {
    await this.server.start()
    this.client?.close()
    this.client = new Client(this.server.port)
  }

  async open(files) {
    importLine(this.folder, { seats: 100, code: stationCodes, files })
    await this.start()
    this.departure = (await departureOn(this.client, 'AAA', 'EEE', day(5))).id
    const boss = (this.boss = await this.user('boss'))
    assert.equal(run('staff', 'appoint', 'boss', '--data', this.server.data).code, 0)
    this.north = await this.user('north', 'administrator', '/north')
    this.south = await this.user('south', 'administrator', '/south')
    await this.user('buyer')
    await boss.ok('PUT', 'admin/balances/buyer', { balance: 10_000_000, was: 0 })
    await boss.ok('PUT', 'admin/agency/offices/AAA001', { name: 'Rail', station: 'AAA', buyer: 'buyer', scope: '/north' })
    await boss.ok('PUT', 'admin/agency/offices/PEK099', { name: 'Air', kind: 'air', scope: '/north' })
    await boss.ok('PUT', 'admin/agency/settings/members.outside_pnrs_allowed', { value: 'true' })
    for (const name of ['owner', 'rival']) {
      await this.north.ok('POST', 'admin/agency/members', { username: name, password: 'drill-password-1', offices: ['AAA001', 'PEK099'] })
      await boss.ok('POST', `admin/agency/members/${name}/funds`, { kind: 'recharge', amount: '5000', remark: 'bank transfer' })
      this[name] = await this.user(name)
    }
    this.terminal = await this.addTerminal('PEK099')
  }

  async addTerminal(office, details = {}) {
    const { terminal_id: id } = await this.boss.ok('POST', 'admin/agency/terminals', { office, pid: 'A1', ...details })
    const { code } = await this.boss.ok('POST', `admin/agency/terminals/${id}/invitation`)
    const { secret } = (await this.client.call('POST', '/api/v1/agent/enrol', { body: { code } })).body.data
    const call = async (target, fields) => {
      const body = JSON.stringify(fields)
      return (await this.client.call('POST', target, { body, headers: signedHeaders({ target, body, key: id, secret, id: newId() }) })).body
    }
    return { id, call }
  }

  // Submits a task, lets the air terminal report on it, and returns the task as it then stands.
  async task(user, type, params, report = {}) {
    const { task_id } = await user.ok('POST', 'tasks', { type, params: { kind: 'air', ...params } })
    const { data } = await this.terminal.call('/api/get_task', {})
    assert.equal(data?.taskId, task_id)
    const answer = await this.terminal.call('/api/report_result', { task_id, leaseId: data.leaseId, status: 'DONE', result: {}, ...report })
    assert.equal(answer.code, 0, answer.msg)
    return user.ok('GET', `tasks/${task_id}`)
  }

  order() {
    return order(this.departure, 'AAA', 'EEE', ++this.travellers)
  }

  async buy(user) {
    const { order_id } = await user.ok('POST', 'orders', this.order())
    return user.ok('POST', `orders/${order_id}/payments`, { method: 'sandbox' })
  }

  async close() {
    this.client?.close()
    if (this.server.process) await this.server.kill()
    removeFolder(this.folder)
  }
}
