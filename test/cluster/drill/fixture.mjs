// The installation that the drill starts with: a line, staff, buyers and an agency, made on an embedded server.
import { join } from 'node:path'
import { Agency } from '../../drill/agency-office.mjs'
import { day, departureOn } from '../../drill/client.mjs'
import { writeLine } from '../../drill/server.mjs'
import { statusOf, until } from '../wait.mjs'

export const STATIONS = Array.from({ length: 8 }, (_, i) => `S${i}`)
export const AGENCY_FUNDS = 1_000_000
export const TASK_FEE = 1

// A few accounts buy all day, and no hold may expire during the drill.
export const SERVE_FLAGS = [
  '--documents', 'any', '--cancellations-per-day', '0', '--unguarded', '--hold-seconds', '86400',
  '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000',
]

async function openAgency(agency) {
  const admin = '/api/v1/admin/agency'
  await agency.told('PUT', '/api/v1/admin/grants', { username: 'agent', role: 'clerk' })
  await agency.told('PUT', `${admin}/members/agent`, { status: 'active' })
  await agency.told('PUT', `${admin}/offices/PEK001`, { name: 'PEK001', kind: 'air' })
  await agency.told('PUT', `${admin}/offices/PEK001/users/agent`, {})
  await agency.told('POST', `${admin}/prices`, { charged: 'on_success', tiers: [{ from: 0, fee: String(TASK_FEE) }] })
  await agency.told('POST', `${admin}/members/agent/funds`, { kind: 'recharge', amount: String(AGENCY_FUNDS), remark: 'cash' })
  const { terminal_id: id } = await agency.told('POST', `${admin}/terminals`, { office: 'PEK001', pid: 'DRILL', simple: true })
  return { id, secret: (await agency.told('POST', `${admin}/terminals/${id}/secret`)).secret }
}

/** Fills the stack's initial data. Resolves to {staff, agent, buyers} (tokens), terminal and departures. */
export async function createFixture({ processes, program, folder, initialData, nextPort }) {
  const feed = join(folder, 'feed')
  writeLine(feed, { seats: 6000, stations: STATIONS.length })
  await processes.output(program, ['import', 'native', feed, '--data', initialData])
  const port = nextPort()
  const server = processes.start('fixture', program, ['serve', '--data', initialData, '--listen', `127.0.0.1:${port}`, ...SERVE_FLAGS])
  await until('the embedded server', async () => (await statusOf(port, '/readyz')) === 200)

  const agency = new Agency({ port })
  const { client } = agency
  agency.staff = await client.signIn('head')
  await until('the control socket', () => processes.output(program, ['staff', 'appoint', 'head', '--data', initialData]).then(() => true))
  const fixture = { staff: agency.staff, agent: await client.signIn('agent'), buyers: [await client.signIn('buyer1'), await client.signIn('buyer2')], departures: [] }
  fixture.terminal = await openAgency(agency)
  for (let offset = 3; offset <= 13; ++offset) fixture.departures.push((await departureOn(client, STATIONS[0], STATIONS.at(-1), day(offset))).id)
  agency.close()
  server.kill()
  if ((await server.exited) !== 0) throw new Error('the embedded server did not stop cleanly')
  return fixture
}
