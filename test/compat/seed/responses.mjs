// Records what the API shows of a fixture, by following its lists to their entries.
import { route } from '../lib/orders.mjs'
import { send } from '../lib/responses.mjs'

async function recordSales(get, clock, invoicedOrder) {
  const departures = new Set()
  for (const user of ['alice', 'bob', 'watcher', 'buyer']) {
    for (const path of ['me', 'me/travellers', 'me/phone', 'me/notification-channels', 'sessions', 'permissions', 'balance', 'notices', 'watch-jobs', `statement?month=${clock.date().slice(0, 7)}`]) await get(user, path)
    for (const { order_id: id, tickets } of (await get(user, 'orders?limit=100')).orders) {
      await get(user, `orders/${id}`)
      for (const ticket of tickets) departures.add(ticket.departure_id)
    }
  }
  await get('alice', `orders/${invoicedOrder}/invoice`)
  await get('alice', `orders/${invoicedOrder}/invoice.xml`)
  for (let days = 0; days < 13; days++) await get(null, `journeys?from=${route.from}&to=${route.to}&date=${clock.date(days)}`)
  for (const id of [...departures].filter((each) => each.slice(-8) >= clock.date().replaceAll('-', ''))) {
    await get('admin', `admin/departures/${id}`)
    await get('admin', `admin/departures/${id}/boarding`)
    await get(null, `departures/${id}/seats?class=second`, { anyStatus: true })
  }
  for (const { sale_id: id } of (await get(null, 'sales')).sales) {
    await get(null, `sales/${id}/record`)
    await get('bob', `sales/${id}/entry`)
  }
}

async function recordAgency(get, clock, pnr) {
  const period = `from=${clock.date(-11)}&until=${clock.date()}`
  for (const path of ['agency/me', 'agency/keys', 'agency/calls', 'agency/funds', 'agency/entries', `agency/days?${period}`, 'agency/endpoints', 'agency/schedules', 'agency/notices', 'offices', 'terminals']) await get('publisher', path)
  for (const path of ['offices', 'offices/AAA001/users', 'members', 'prices', 'settings', 'funds']) await get('admin', `admin/agency/${path}`)
  await get('admin', 'agency/notices')
  await get('admin', 'permissions')
  for (const { task_id: id } of (await get('publisher', 'tasks')).tasks) await get('admin', `admin/agency/tasks/${id}`)
  for (const { task_id: id } of (await get('publisher', 'agency/callbacks')).callbacks) await get('publisher', `agency/callbacks/${id}`)
  for (const { terminal_id: id } of (await get('admin', 'admin/agency/terminals')).terminals) {
    await get('admin', `admin/agency/terminals/${id}`)
    await get('admin', `admin/agency/terminals/${id}/screens`)
  }
  for (const text of ['SI^QT', `RT${pnr}`, `DETR:CN/${pnr}`]) await get('publisher', 'host/sessions/COMPAT/commands', { request: { text } })
}

export async function recordResponses(server, manifest) {
  const recorded = []
  const get = async (user, path, { request, anyStatus } = {}) => {
    const response = await send(server, manifest, { user, path, request })
    if (response.status !== 200 && !anyStatus) throw new Error(`${path} as ${user}: ${JSON.stringify(response)}`)
    recorded.push({ user, path, request, ...response })
    return response.body
  }
  // The audit log is first, because some of the later requests add to it.
  for (const path of ['logbook?limit=100', 'letters?status=waiting', 'letters?status=failed', 'jobs', 'roles', 'grants', 'clients', 'payouts', 'closed-days', 'formations', 'balances/buyer']) await get('admin', `admin/${path}`)
  for (const path of ['stations', 'ticket-keys']) await get(null, path)
  await recordSales(get, server.clock, manifest.invoiced_order)
  await recordAgency(get, server.clock, manifest.pnr)
  return recorded
}
