// The release's tax, invoices, compensation, reseller, billing account and approvals go on, and its closed month stays. The adult fare is 200 yuan.
import assert from 'node:assert/strict'
import { closedMonthFiles, nextInvoiceSerial, serialOf } from '../lib/accounting.mjs'
import { day } from '../lib/clock.mjs'
import { findDeparture, leg, passenger, ticketIds } from '../lib/orders.mjs'

const caller = (server, token) => (method, path, body) => server.call(token, method, path, body)

async function checkTax(server, manifest, check) {
  const { tokens, accounting: { bookings } } = manifest
  const [erin, admin] = [tokens.erin, tokens.admin].map((token) => caller(server, token))
  await check("after a change of rates, a credit note has the sale's rates and the next number", async () => {
    await admin('PATCH', 'admin/catalog/settings', { values: { 'tax-rates': [{ from: '2019-04-01', permille: 200 }] } })
    await admin('POST', `admin/orders/${bookings.invoiced}/refunds`, { reason: 'strike' })
    const { invoices: [invoice, note] } = await erin('GET', `bookings/${bookings.invoiced}/invoices`)
    assert.deepEqual([note.kind, note.corrects, serialOf(note.number)], ['credit_note', invoice.number, nextInvoiceSerial(manifest)])
    const xml = await erin('GET', `orders/${bookings.invoiced}/invoice.xml?number=${note.number}`)
    // The two rates' sum, then 9 % in 200 yuan and 13 % in the bag's 5.
    assert.deepEqual([...xml.matchAll(/TaxAmount[^>]*>([\d.]+)</g)].map((match) => match[1]), ['17.09', '16.51', '0.58'])
  })
  await check('an open claim for a delay is paid, and a paid one is not paid again', async () => {
    const balance = async () => (await erin('GET', 'balance')).balance.amount
    const before = await balance()
    await erin('PUT', `bookings/${bookings.unclaimed}/compensation`, { due: 10_000 })
    assert.equal((await server.request(tokens.erin, 'PUT', `bookings/${bookings.claimed}/compensation`, {})).body.code, 'already_compensated')
    assert.equal(await balance(), before + 10_000)
  })
}

async function checkAccounts(server, { tokens, accounting: { account, bookings, monthly_invoice: invoice }, pending_approval: approval }, check) {
  const [kiosk, admin] = [tokens.kiosk, tokens.admin].map((token) => caller(server, token))
  await check("a reseller's refund takes back its commission, and its credit limit holds", async () => {
    const { orders } = await kiosk('GET', `admin/bookings/${bookings.resold}`)
    await kiosk('POST', `admin/bookings/${bookings.resold}/refunds`, { ticket_ids: orders.flatMap(ticketIds) })
    const owed = 27_000 - 17_100 // 200 yuan go back, less a fee of 5 % and a commission of 10 %
    assert.equal((await kiosk('GET', 'admin/counter/account')).balance.amount, -owed)
    const passengers = Array.from({ length: 5 }, (_, i) => ({ ...passenger(970 + i), extras: [{ code: 'bag' }] }))
    const held = await kiosk('POST', 'admin/counter/orders', { legs: [leg(await findDeparture(server, server.clock.date(5), 'X4'))], passengers })
    const { body: refusal } = await server.request(tokens.kiosk, 'POST', `admin/orders/${held.order_id}/payments`, { method: 'counter' })
    assert.deepEqual([refusal.code, refusal.missing?.amount], ['insufficient_balance', 5 * 18_450 + owed - 100_000])
  })
  await check("a billing account's month is not invoiced again, and a payment settles its invoice", async () => {
    assert.deepEqual((await admin('POST', 'admin/billing-invoices', {})).invoices, [])
    const paid = await admin('POST', `admin/billing-accounts/${account}/payments`, { date: server.clock.date(), amount: 5000, reference: invoice })
    assert.deepEqual([paid.account.open.amount, paid.account.balance.amount], [0, -20_000])
  })
  await check('a refund goes back to the billing account', async () => {
    await admin('POST', `admin/orders/${bookings.charged}/refunds`, { reason: 'other', amount: 5000 })
    assert.equal((await admin('GET', `admin/billing-accounts/${account}`)).account.balance.amount, -15_000)
  })
  await check('a pending request is approved, and its requester gets the voucher', async () => {
    assert.equal((await admin('POST', `admin/approvals/${approval}/approve`)).status, 'done')
    const { code } = await server.call(tokens.cashier, 'GET', `admin/approvals/${approval}/voucher`)
    assert.equal((await server.call(tokens.erin, 'POST', 'voucher-checks', { code })).balance.amount, 8000)
  })
}

export async function accounting(fixture, check) {
  const { release, manifest } = fixture
  if (!manifest.accounting) return // releases before 0.4.0 had none of these
  const checkClosedMonth = (when, server, tokens) => check(`${when}, the closed month's export is as recorded`, async () => {
    assert.deepEqual(await closedMonthFiles(server, { ...manifest, tokens }), release.readJson('closed-month'))
  })
  const server = await fixture.serve()
  await checkClosedMonth('after the upgrade', server, manifest.tokens)
  for (const part of [checkTax, checkAccounts]) await part(server, manifest, check)
  await server.call(manifest.tokens.admin, 'PUT', 'admin/accounting/chart', { accounts: [{ role: 'fares', number: '7001' }], tax_codes: [] })
  assert.equal(await server.stop(), 0, server.process.output)

  await fixture.run('rebuild', '--data', server.data)
  fixture.clock.advance(31 * day)
  const later = await fixture.serve(server.data)
  const admin = await later.signIn('admin')
  await checkClosedMonth('after those changes, a new chart and a rebuild', later, { admin })
  await check("the next monthly invoice has the release's last charge, less the refund", async () => {
    const { invoices } = await later.call(admin, 'POST', 'admin/billing-invoices', {})
    assert.deepEqual(invoices.map(({ total }) => total.amount), [15_000])
  })
  await check('the server stops, and verify is clean', async () => {
    assert.equal(await later.stop(), 0, later.process.output)
    assert.equal((await fixture.verify(later.data)).clean, true)
  })
}
