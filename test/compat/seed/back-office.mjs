// What staff keep in the console: order notes, a report schedule, customer states, approvals, imports, a connection, and the shop's appearance and wording.
import assert from 'node:assert/strict'
import { png } from '../../drill/png.mjs'
import { confirmEmail } from './identity.mjs'
import { Shop } from './sales.mjs'

export async function seedBackOffice(context) {
  const [carol, admin] = ['carol', 'admin'].map((user) => new Shop(context, user))
  await confirmEmail(context, 'carol')
  context.secrets.annotated_order = (await carol.buy(await carol.departure(4))).order_id
  const order = `admin/orders/${context.secrets.annotated_order}`
  await admin.call('POST', `${order}/notes`, { text: '旅客需要轮椅 / needs a wheelchair' })
  await admin.call('POST', `${order}/confirmations`)
  await admin.call('PUT', 'admin/report-schedules/monthly-sales', { name: 'Monthly sales', report: 'sales', frequency: 'monthly', format: 'csv', lang: 'en', recipients: ['finance@example.org'] })

  const accountOf = async (q) => (await admin.call('POST', 'admin/customer-searches', { q })).customers[0].account_id
  await admin.call('PUT', `admin/customers/${await accountOf('suspended')}/status`, { status: 'disabled' })
  await admin.call('POST', `admin/watched/${await accountOf('carol')}/excuse`)
}

export async function seedShopAppearance(context) {
  const admin = new Shop(context, 'admin')
  const logo = png(64, 32, (y) => Buffer.alloc(3 * 64, 8 * y)).toString('base64')
  const { appearance } = await admin.call('GET', 'shop')
  await admin.call('PATCH', 'admin/shop/appearance', { color: '#0a7d55', images: { logo } }, { headers: { 'if-match': appearance.etag } })
  await admin.call('PUT', 'admin/shop/pages/terms', { title: { zh: '购票须知', en: 'Terms' }, text: { zh: '## 退票\n按规则收费。', en: '## Refunds\nFees apply.' } })
  await admin.call('PUT', 'admin/shop/pages/luggage', { title: { zh: '行李', en: 'Luggage' }, text: { zh: '每人两件。', en: 'Two bags each.' }, order: 1 })
  await admin.call('PUT', 'admin/languages', { languages: ['zh', 'en', 'de'] })
  await admin.call('PUT', 'admin/texts/de/errors.sold_out', { text: 'Leider ausgebucht' })
  await admin.call('PUT', 'admin/translations/de', { source: 'Bicycle', text: 'Fahrrad' })
}

export function seedConnection(context) {
  return new Shop(context, 'admin').call('PUT', 'admin/connections/sandbox', { values: { enabled: 'true' } })
}

// Leaves the cashier's request for a voucher of 80 yuan pending.
export async function seedApprovals(context) {
  const { server, tokens, secrets } = context
  const admin = new Shop(context, 'admin')
  await admin.call('PUT', 'admin/roles/goodwill', { title: 'Goodwill', permissions: ['issueVoucher', 'listApprovals', 'getApprovedVoucher'] })
  await admin.call('PUT', 'admin/role-limits/goodwill', { goodwill: 5000, waiver: 0, cash_transfer: 0 })
  await admin.call('PUT', 'admin/grants', { username: 'cashier', role: 'goodwill' })
  const request = async (amount) => {
    const { body } = await server.request(tokens.cashier, 'POST', 'admin/vouchers', { amount, reason: 'Lost luggage' })
    assert.equal(body.code, 'approval_required')
    return (await admin.call('GET', 'admin/approvals?status=open')).approvals[0].approval_id
  }
  await admin.call('POST', `admin/approvals/${await request(6000)}/approve`)
  await admin.call('POST', `admin/approvals/${await request(7000)}/decline`)
  secrets.pending_approval = await request(8000)
}

export async function seedImports(context) {
  const tables = {
    customers: 'email,name\nformer@example.org,Former Customer',
    bookings: `reference,date,service,from,to,name,price,email\nOLD-1,${context.clock.date(8)},X4,AAA,EEE,Former Customer,180,former@example.org`,
    vouchers: 'code,balance\nOLD-VOUCHER-0001,25',
  }
  for (const [kind, table] of Object.entries(tables)) {
    const result = await new Shop(context, 'admin').call('POST', `admin/imports/${kind}`, table, { headers: { 'content-type': 'application/octet-stream' } })
    assert.equal(result.added, 1, JSON.stringify(result))
  }
  context.secrets.imported_tickets = 1
}
