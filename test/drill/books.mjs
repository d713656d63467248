// The postings of a company that crosses borders, over the end of a month.
import { isDeepStrictEqual } from 'node:util'
import { Clock, day } from '../compat/lib/clock.mjs'
import { BorderCompany, taxSettings } from './border-company.mjs'
import { csvRows } from './csv-rows.mjs'
import { run } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'books: every event has a balanced entry, revenue is owed until the trip, and a closed month stays'

class Scene extends BorderCompany {
  // On the 26th of a month to come, so that the trip is in the month after.
  clock = new Clock(`${new Date(Date.now() + 40 * day).toISOString().slice(0, 8)}26T02:00:00Z`)
  saleDay = this.clock.date()
  travelDay = this.clock.date(7)
  months = [this.saleDay, this.travelDay].map((date) => date.slice(0, 7))

  async restart(days, meanwhile = () => {}) {
    await this.kill()
    meanwhile()
    this.clock.advance(days * day)
    await this.start()
    this.owner = await this.person('owner')
  }

  async export(month) {
    const { bytes, status, text } = await this.owner.call('GET', `admin/accounting/months/${month}/export.zip`)
    if (status !== 200) throw new Error(text)
    return { bytes, files: unzip(bytes) }
  }

  // Each entry as "event: role/tax code amount, ...", with credits negative.
  async entries(month, isWanted) {
    const found = new Map()
    for (const row of csvRows((await this.export(month)).files['postings.csv']).filter(isWanted)) {
      const posting = `${row.role}${row.tax_code && `/${row.tax_code}`} ${row.debit || `-${row.credit}`}`
      found.set(row.entry, found.has(row.entry) ? `${found.get(row.entry)}, ${posting}` : `${row.event}: ${posting}`)
    }
    return [...found.values()]
  }

  async expectEntries(check, what, month, isWanted, expected) {
    const found = await this.entries(this.months[month], isWanted)
    check(what, isDeepStrictEqual(found, expected), found.join('\n         '))
  }

  async taxOfSaleDay() {
    const { rows } = await this.owner.ok('GET', `admin/reports/tax?from=${this.saleDay}&until=${this.saleDay}`)
    return rows.map((row) => `${row.tax_country} ${row.tax_permille} ${row.tax.amount}`)
  }
}

const of = (order) => (row) => row.reference === order.reference
const event = (name) => (row) => row.event === name

async function sell(scene, check) {
  const { owner } = scene
  const rider = await scene.person('rider')
  const shift = await owner.ok('POST', 'admin/shifts', { opening_float: 0 })
  const abroad = await scene.sell('S2', 'S4')
  await owner.ok('PUT', `admin/bookings/${abroad.reference}/invoices`, { name: 'Heide-Schule' })
  await scene.expectEntries(check, 'a ride across two borders is owed, and taxed by distance', 0, of(abroad), [
    'sale: cash 30.00, deferred_fares/AT10 -17.73, tax/AT10 -1.77, deferred_fares/DE7 -2.80, tax/DE7 -0.20, deferred_fares/SK10 -6.82, tax/SK10 -0.68',
  ])

  const refunded = await scene.sell('S0', 'S2')
  await owner.afterSale('refund', refunded)
  await scene.expectEntries(check, 'a refund reverses the lines of its sale, and its fee is earned at once', 0, of(refunded), [
    'sale: cash 23.80, deferred_fares/DE19 -20.00, tax/DE19 -3.80',
    'refund: deferred_fares/DE19 20.00, tax/DE19 3.42, fees/DE19 -2.00, refunds_due -21.42',
    'payout: refunds_due 21.42, cash -21.42',
  ])

  const pass = await owner.takeCash(await rider.ok('POST', 'card-orders', { product: 'ten-trips', holder: { name: 'Ben Example' } }))
  await owner.takeCash(await rider.ok('POST', 'orders', { legs: [scene.ride('S0', 'S2')], passengers: [{ name: 'Ben Example', pass_id: pass.order_id }] }))
  await scene.expectEntries(check, 'a pass is owed', 0, of(pass), ['sale: cash 119.00, deferred_passes/DE19 -100.00, tax/DE19 -19.00'])

  const held = await rider.ok('POST', 'orders', scene.order(2))
  const rehearsal = await rider.ok('POST', `orders/${held.order_id}/payments`, { method: 'sandbox' })
  await scene.expectEntries(check, 'a test sale has no entry', 0, of(rehearsal), [])

  const late = await scene.sell('S0', 'S2')
  await owner.ok('POST', `admin/shifts/${shift.shift_id}/close`, { counted: owner.cash - 150 })
  await scene.expectEntries(check, 'missing cash is a difference', 0, event('cash_difference'), ['cash_difference: cash -1.50, cash_differences 1.50'])
  await scene.expectEntries(check, 'nothing is earned before the trip', 0, event('earned'), [])
  return { late, shift, counted: owner.cash }
}

async function closeMonth(scene, check) {
  const path = `admin/accounting/months/${scene.months[0]}`
  const early = await scene.owner.call('POST', `${path}/closing`, {})
  check('a month cannot be closed before its end', early.body.code === 'month_still_running', early.text)
  const wrong = await scene.owner.call('PUT', 'admin/accounting/chart', { accounts: [{ role: 'cash', number: '=1+1' }], tax_codes: [] })
  check('a formula is no account number', wrong.body.code === 'invalid_account_number' && wrong.body.field === 'accounts[0].number', wrong.text)
  await scene.owner.ok('PUT', 'admin/accounting/chart', {
    accounts: [{ role: 'cash', number: ' １６００ ' }],
    tax_codes: [{ country: 'de', permille: 190, code: 'DE19', tax_account: '3806', revenue_account: '4400' }],
  })
  await scene.restart(10)
  await scene.owner.ok('PATCH', 'admin/catalog/settings', { values: { zone: 'America/New_York' } }) // where the sales were a day earlier
  await scene.owner.ok('POST', `${path}/closing`, {})
  const closed = await scene.export(scene.months[0])
  const numbers = new Set(csvRows(closed.files['postings.csv']).map((row) => `${row.role}/${row.tax_code} ${row.account}`))
  check('postings have the operator’s account numbers', ['cash/ 1600', 'tax/DE19 3806', 'tax/DE7 2200'].every((each) => numbers.has(each)), [...numbers].join())
  const names = Object.keys(closed.files).map((name) => name.replace(/\d{4}-\d+/, 'N'))
  const wanted = ['postings.csv', 'accounts.csv', 'tax.csv', 'postings.xlsx', 'accounts.xlsx', 'tax.xlsx', 'invoices/N.pdf', 'invoices/N.xml']
  check('the export has postings, totals, tax and invoices', isDeepStrictEqual(names, wanted), names.join())
  const summary = csvRows(closed.files['tax.csv']).map((row) => `${row.tax_code} ${row.net} ${row.tax}`)
  check('its tax leaves the test sale out', isDeepStrictEqual(summary, ['AT10 17.73 1.77', 'DE7 2.80 0.20', 'DE19 122.00 23.18', 'SK10 6.82 0.68']), summary.join())
  return closed
}

export async function drill(check) {
  const scene = new Scene()
  try {
    await scene.open()
    await scene.changeSettings(taxSettings)
    const { late, shift, counted } = await sell(scene, check)
    const closed = await closeMonth(scene, check)
    await scene.expectEntries(check, 'the day of the trip earns its fares, and a tenth of the pass', 1, (row) => row.date === scene.travelDay && !row.debit, [
      'earned: fares/AT10 -17.73, fares/DE7 -2.80, fares/DE19 -20.00, fares/SK10 -6.82, passes/DE19 -10.00',
    ])

    await scene.changeSettings({ 'tax-rates': [{ from: '2020-01-01', permille: 70 }] })
    await scene.owner.ok('PUT', 'admin/accounting/chart', { accounts: [{ role: 'cash', number: '1001' }], tax_codes: [] })
    await scene.owner.ok('POST', `admin/orders/${late.order_id}/refunds`, { reason: 'stop_not_served' })
    await scene.owner.ok('POST', `admin/shifts/${shift.shift_id}/count-corrections`, { counted, reason: 'Found under the tray' })
    await scene.expectEntries(check, 'a late refund takes back revenue, at the rate of its sale', 1, event('refund'), ['refund: fares/DE19 20.00, tax/DE19 3.80, refunds_due -23.80'])
    await scene.expectEntries(check, 'a corrected count is an entry of its own day', 1, event('cash_difference'), ['cash_difference: cash 1.50, cash_differences -1.50'])

    const reported = ['AT 100 177', 'DE 70 20', 'DE 190 2318', 'SK 100 68']
    for (const when of ['after those changes', 'after a rebuild']) {
      check(`the closed month’s export is the same ${when}`, closed.bytes.equals((await scene.export(scene.months[0])).bytes))
      const tax = await scene.taxOfSaleDay()
      check(`and so is its tax report ${when}`, isDeepStrictEqual(tax, reported), tax.join())
      if (when === 'after those changes') await scene.restart(1, () => check('rebuild succeeds', run('rebuild', '--data', scene.server.data).code === 0))
    }
  } finally {
    await scene.close()
  }
}
