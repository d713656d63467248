// The server of an agency story. Every account has the demo password.
//
//   staff                      super admin
//   north-admin, north-user    of /north: air office PEK001, terminal NORTH1
//   south-admin, south-user    of /south: air office CAN001, terminal SOUTH1
//
// Users have 1,000 CNY, and every task costs 0.50. With `rail`, north-user also has the rail office BJS001.
import { apiClient, demoPassword, signInToApi } from '../console/harness.mjs'
import { startServer } from '../console/server.mjs'
import { addTerminal } from './terminal.mjs'

export const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)
export const flight = { from: 'PEK', to: 'SHA', date: inDays(3), flight: 'CA1501', cabin: 'Y' }
// The parameter of labels that name the currency.
export const inYuan = (t) => ({ currency: t('a.ui.yuan') })

const agency = '/admin/agency'

async function addPart(url, staff, part, office) {
  const [scope, admin, user] = [`/${part}`, `${part}-admin`, `${part}-user`]
  await staff('PUT', `${agency}/offices/${office}`, { name: `${part} office`, kind: 'air', scope })
  for (const username of [admin, user]) {
    await staff('POST', `${agency}/members`, { username, password: demoPassword, email: `${username}@example.org`, scope, offices: [office], administrator: username === admin })
  }
  await staff('POST', `${agency}/members/${user}/funds`, { kind: 'recharge', amount: '1000', remark: `${part} transfer` })
  const terminal = await addTerminal(url, staff, { office, pid: `${part.toUpperCase()}1`, name: `${part} PC` })
  const { api } = await signInToApi(url, user)
  return {
    admin, user, office, terminal,
    // The user's API client.
    api,
    // Submits a task as the user and has the terminal report it. Returns the task's id.
    async runTask({ type = 'query_av', params = flight, ...report } = {}) {
      const { task_id: id } = await api('POST', '/tasks', { type, params, terminals: [terminal.id] })
      await terminal.finish({ result: {}, ...report })
      return id
    },
  }
}

// `empty` starts `serve --agency-only` on an empty folder, as a newcomer does. `agencyOnly` then adds the accounts and offices.
export async function startAgencyServer({ empty = false, agencyOnly = empty, rail = false, feed = undefined, flags = [] } = {}) {
  const server = await startServer({ empty: agencyOnly, feed, flags: [...(agencyOnly ? ['--agency-only'] : []), '--callback-network', '127.0.0.0/8', ...flags] })
  if (empty) return server
  try {
    if (agencyOnly) {
      const [, token] = server.program.output.match(/#token=([\w-]+)/)
      await apiClient(server.url)('POST', '/setup/administrator', { token, username: 'staff', password: demoPassword, email: 'staff@example.org' })
    }
    const { api: staff } = await signInToApi(server.url, 'staff')
    // A story's terminals are silent between its steps.
    await staff('PUT', `${agency}/settings/terminals.silent_after`, { value: '300' })
    // Stories make their PNRs up.
    await staff('PUT', `${agency}/settings/members.outside_pnrs_allowed`, { value: 'true' })
    await staff('POST', `${agency}/prices`, { charged: 'on_success', tiers: [{ from: 0, fee: '0.5' }] })
    const [north, south] = await Promise.all([addPart(server.url, staff, 'north', 'PEK001'), addPart(server.url, staff, 'south', 'CAN001')])
    if (rail) {
      await staff('PUT', `${agency}/offices/BJS001`, { name: 'north rail office', scope: '/north', station: 'VNP', buyer: north.user })
      await staff('PUT', `${agency}/offices/BJS001/users/${north.user}`, {})
    }
    return { ...server, staff, north, south }
  } catch (error) {
    await server.stop()
    throw error
  }
}
