// Records what the API shows of a fixture, by following its lists to their entries.
import { route } from '../lib/orders.mjs'
import { send } from '../lib/responses.mjs'

async function recordSales(get, clock, { invoiced_order: invoicedOrder, withdrawn_departure: withdrawn }) {
  const departures = new Set()
  for (const user of ['alice', 'bob', 'watcher', 'buyer', 'carol', 'erin']) {
    for (const path of ['me', 'me/travellers', 'me/phone', 'me/notification-channels', 'sessions', 'permissions', 'balance', 'notices', 'watch-jobs', `statement?month=${clock.date().slice(0, 7)}`]) await get(user, path)
    for (const { order_id: id, tickets } of (await get(user, 'orders?limit=100')).orders) {
      await get(user, `orders/${id}`)
      for (const ticket of tickets) departures.add(ticket.departure_id)
    }
  }
  departures.delete(withdrawn) // only its orders still show it
  await get('alice', `orders/${invoicedOrder}/invoice`)
  await get('alice', `orders/${invoicedOrder}/invoice.xml`)
  for (let days = 0; days < 15; days++) await get(null, `journeys?from=${route.from}&to=${route.to}&date=${clock.date(days)}`)
  for (const id of [...departures].filter((each) => each.slice(-8) >= clock.date().replaceAll('-', ''))) {
    await get('admin', `admin/departures/${id}`)
    await get('admin', `admin/departures/${id}/boarding`)
    await get(null, `departures/${id}/seats?class=second`, { anyStatus: true })
  }
  for (const { sale_id: id } of (await get(null, 'sales')).sales) {
    await get(null, `sales/${id}/record`)
    await get('bob', `sales/${id}/entry`, { anyStatus: true })
  }
}

async function recordAgency(get, clock, pnr) {
  const period = `from=${clock.date(-11)}&until=${clock.date()}`
  for (const path of ['agency/me', 'agency/keys', 'agency/calls', 'agency/funds', 'agency/entries', `agency/days?${period}`, 'agency/endpoints', 'agency/schedules', 'agency/notices', 'agency/disruptions', 'agency/disruption-callback', 'offices', 'terminals']) await get('publisher', path)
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

async function recordCatalog(get, clock) {
  for (const path of ['settings', 'settings/history']) await get('admin', `admin/catalog/${path}`)
  for (const { number: version } of (await get('admin', 'admin/catalog/versions')).versions) {
    await get('admin', `admin/catalog/versions/${version}`)
    if (version > 1) await get('admin', `admin/catalog/versions/${version}/difference`)
  }
  for (const { id, state } of (await get('admin', 'admin/catalog/drafts')).drafts) {
    await get('admin', `admin/catalog/drafts/${id}`)
    if (state !== 'activated') for (const part of ['changes', 'difference']) await get('admin', `admin/catalog/drafts/${id}/${part}`)
  }
  for (const name of ['stations', 'services', 'sale-times']) await get('admin', `admin/catalog/drafts/in-force/${name}`)
  await get(null, `journeys?from=${route.from}&to=FFF&date=${clock.date(2)}&changes=1`)
}

async function recordShop(get, manifest) {
  for (const path of ['settings', 'shop/images/logo', 'texts/de']) await get(null, path)
  for (const { slug } of (await get(null, 'shop')).pages) await get(null, `shop/pages/${slug}`)
  for (const user of ['guest', 'guest_link']) await get(user, `orders/${manifest.guest_order}`)
  for (const id of manifest.payments) await get('carol', `payments/${id}`)
  await get('carol', 'trips')
}

async function recordBackOffice(get, clock) {
  const period = `from=${clock.date(-11)}&until=${clock.date(15)}`
  for (const path of ['promo-codes', 'invitations', 'invoices', 'report-schedules', 'failed-payments', 'count-corrections', 'tender-corrections', 'translations/de', 'customers?limit=100', `cash-reconciliation?from=${clock.date(-11)}&until=${clock.date()}`, `departures?date=${clock.date(13)}&until=${clock.date(14)}`]) await get('admin', `admin/${path}`)
  for (const name of ['sales', 'revenue', 'refunds', 'segment-load', 'origin-destination', 'channels', 'unmet-demand', 'tax', 'products', 'vouchers', 'tenders']) await get('admin', `admin/reports/${name}?${period}&period=month`)
  for (const { shift_id: id } of (await get('admin', 'admin/shifts')).shifts) {
    for (const part of ['', '/movements', '/movements?tenders=all']) await get('admin', `admin/shifts/${id}${part}`)
  }
  const { orders } = await get('admin', 'admin/orders?limit=100')
  for (const { order_id: id, channel } of orders) {
    await get('admin', `admin/orders/${id}/timeline`)
    if (channel === 'counter') for (const path of [`orders/${id}`, `counter/orders/${id}/cash`]) await get('admin', `admin/${path}`)
  }
}

async function recordAirOffice(get, manifest) {
  for (const path of ['me', 'keys', 'entries', 'notices', 'notice-preferences', 'price-list', 'branches', ...manifest.top_ups.map((id) => `top-ups/${id}`)]) await get('airagent', `agency/${path}`)
  for (const path of ['announcements', 'members/airagent', 'terminal-events', 'offices/PEK099/pnrs/HX3K7', `terminals/${manifest.deleted_terminal}?deleted=true`, `terminals/${manifest.simple_terminal.id}/pnrs`]) await get('admin', `admin/agency/${path}`)
  for (const { task_id: id } of (await get('airagent', 'tasks')).tasks) await get('admin', `admin/agency/tasks/${id}`)
}

// Carol's bookings are left out: release 28f498b7 offered credit for her payments that the provider had taken back.
async function recordProducts(get, { vouchers, bookings, pass, driver_departures: { assigned } }) {
  for (const path of ['products', `departures/${assigned}/extras?from=${route.from}&to=${route.to}&class=second`]) await get(null, path)
  for (const path of ['passes', `orders/${pass.pass_id}/pass`]) await get('dora', path)
  const { orders } = await get('dora', 'orders?limit=100')
  for (const id of new Set(orders.map((order) => order.booking_id))) await get('dora', `bookings/${id}`)
  for (const code of Object.values(vouchers)) await get('dora', 'voucher-checks', { request: { code }, anyStatus: code === vouchers.voided })
  for (const path of ['counter/tenders', `bookings/${bookings.split_tenders}`, `departures/${assigned}/drivers`]) await get('admin', `admin/${path}`)
  await get('driver', `admin/driver/departures/${assigned}`)
}

async function recordAccounting(get, clock, { month, account, late_departure: late, monthly_invoice: invoice, bookings }) {
  for (const path of ['accounting/chart', 'accounting/months', 'compensation/scheme', 'compensation/claims', `departures/${late}/cause`, 'approvals', 'role-limits']) await get('admin', `admin/${path}`)
  for (const path of ['resellers', 'billing-accounts', `billing-accounts/${account}`, `billing-invoices/${invoice}?format=xml`]) await get('admin', `admin/${path}`)
  for (const path of ['', '/sales']) await get('kiosk', `admin/counter/account${path}`)
  for (const each of [month, clock.date().slice(0, 7)]) {
    for (const path of [`accounting/months/${each}`, `resellers/kiosk/statement?month=${each}`, `billing-accounts/${account}/statement?month=${each}`]) await get('admin', `admin/${path}`)
  }
  for (const id of Object.values(bookings)) await get('admin', `admin/bookings/${id}`)
  for (const id of [bookings.claimed, bookings.unclaimed]) await get('erin', `bookings/${id}/compensation`)
  for (const id of [bookings.claimed, bookings.invoiced]) await get('erin', `bookings/${id}/invoices`)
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
  await recordSales(get, server.clock, manifest)
  await recordAgency(get, server.clock, manifest.pnr)
  await recordAirOffice(get, manifest)
  await recordCatalog(get, server.clock)
  await recordShop(get, manifest)
  await recordProducts(get, manifest)
  await recordAccounting(get, server.clock, manifest.accounting)
  await recordBackOffice(get, server.clock)
  await get('admin', `admin/orders/${manifest.annotated_order}/notes`)
  return recorded
}
