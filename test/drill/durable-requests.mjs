// Staff's changes, risk exemptions and account erasures outlive a crash.
import { randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Agency, agencySettings, office, stationCodes } from './agency-office.mjs'
import { day, departureOn, order } from './client.mjs'
import { withStoreLocked } from './postgres.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'

export const title = 'durable requests: staff\'s changes, exemptions and erasures outlive a crash'

class GuardedServer extends Server {
  arguments() {
    return super.arguments().filter((each) => each !== '--unguarded')
  }
}

async function eventually(holds) {
  for (const until = Date.now() + 60_000; Date.now() < until; await sleep(100)) if (await holds()) return true
  return false
}

// Returns the check to make after a crash.
async function changeRecords({ agency }) {
  const api = (method, path, body, token) => agency.told(method, `/api/v1/${path}`, body, token)
  await api('PUT', 'admin/agency/members/publisher', { credit: '25' })
  await api('PUT', `admin/agency/offices/${office}/users/publisher`, { until: new Date(Date.now() + 86_400_000).toISOString() })
  const terminal = `admin/agency/terminals/${(await agency.newTerminal('A1')).id}`
  for (const method of ['PUT', 'DELETE']) await api(method, `${terminal}/watch`)
  const plan = { name: 'first', times: '0 8 1 1 *', task: { type: 'extract_pnr', params: { pnr: 'SZ9Q8W' } } }
  const { schedule_id: id } = await api('POST', 'agency/schedules', plan, agency.user)
  await api('PUT', `agency/schedules/${id}`, { ...plan, name: 'second' }, agency.user)
  const report = { name: 'Sales', report: 'sales', frequency: 'daily', format: 'csv', lang: 'en', recipients: ['boss@example.org'] }
  for (const name of ['kept', 'dropped']) await api('PUT', `admin/report-schedules/${name}`, { ...report, name })
  await api('DELETE', 'admin/report-schedules/dropped')
  await api('PATCH', 'admin/catalog/settings', { values: { 'hold-seconds': 900 }, comment: 'shorter' })
  await api('GET', 'admin/catalog/settings/history')

  return async (check) => {
    const found = [
      Number((await agency.member()).credit),
      (await api('GET', 'agency/schedules', undefined, agency.user)).schedules.map(({ name }) => name),
      (await api('GET', 'admin/report-schedules')).schedules.map(({ name }) => name),
      (await api('GET', 'admin/catalog/settings/history')).entries[0].comment,
    ].join()
    check('a credit limit, schedules and the history of settings are as before the crash', found === '25,second,kept,shorter', found)
    const isReminded = async () => JSON.stringify(await api('GET', 'agency/notices', undefined, agency.user)).includes('office_ending')
    check('the user is reminded that the office grant ends', await eventually(isReminded))
  }
}

async function exemption(check, { server, client, call, idOf }) {
  const tokens = { exempt: await client.signIn('exempt'), control: await client.signIn('control') }
  check('staff exempt an account', (await call('POST', `admin/watched/${await idOf('exempt')}/excuse`)).status === 204)
  await server.kill()
  await server.start()
  const { id } = await departureOn(client, 'AAA', 'EEE', day(5))
  for (const token of Object.values(tokens)) {
    for (let i = 0; i < 5; ++i) {
      const held = await client.hold(token, order(id, 'AAA', 'EEE', i))
      if (held.status === 201) await call('POST', `orders/${held.body.order_id}/cancel`, {}, token)
    }
  }
  const flagged = async () => (await call('GET', 'admin/watched')).body.accounts.map(({ username }) => username).join()
  check('after a crash, of two accounts that hold and release seats only the other is flagged', await eventually(async () => (await flagged()) === 'control'), await flagged())
}

async function erasure(check, { server, client, agency, call }) {
  const token = await client.signIn('leaver')
  await agency.told('PUT', '/api/v1/admin/agency/members/leaver', { status: 'active' })
  const isMember = async () => (await agency.told('GET', '/api/v1/admin/agency/members')).members.some(({ user }) => user === 'leaver')
  const wasMember = await isMember()
  const answer = await withStoreLocked(server, { file: 'host.db', table: 'chepiao_agency_bookings.pnrs' }, async () => {
    const erasing = call('POST', 'me/erasure', { username: 'leaver', password: 'drill-password-1' }, token).catch(() => undefined)
    check('an erasure removes the account first', await eventually(async () => (await call('GET', 'me', undefined, token)).status === 401))
    check('and its membership stays while a store in between is locked', wasMember && (await isMember()))
    await server.kill()
    return erasing
  })
  await server.start()
  check('after a crash the erasure is completed by itself', await eventually(async () => !(await isMember())), answer?.text)
}

export async function drill(check) {
  const folder = newFolder('durable-requests')
  importLine(folder, { seats: 100, code: stationCodes })
  const server = new GuardedServer(join(folder, 'data'), ...agencySettings)
  await server.start()
  const agency = new Agency(server)
  const { client } = agency
  try {
    await agency.open()
    const call = (method, path, body, token = agency.staff) => client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    const idOf = async (name) => (await call('GET', 'admin/customers')).body.customers.find(({ username }) => username === name).account_id
    const world = { server, client, agency, call, idOf }
    const checkRecords = await changeRecords(world)
    for (const part of [exemption, erasure]) await part(check, world)
    await checkRecords(check)
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
