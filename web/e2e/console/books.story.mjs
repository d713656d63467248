// A company that crosses a border moves in, bills a school and closes March 2030.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import Papa from 'papaparse'
import { Clock, day } from '../../../test/compat/lib/clock.mjs'
import { BorderCompany, taxSettings } from '../../../test/drill/border-company.mjs'
import { unzip } from '../../../test/drill/zip-reader.mjs'
import { visible } from '../browser.mjs'
import { chooseTrip, enter, enterPassengers, finishedSale, focused, openShift } from './counter.steps.mjs'
import { readReportRows } from './reports.steps.mjs'
import { startPrepared } from './server.mjs'
import { followSidebar } from './sidebar.steps.mjs'

export const variants = ['en-desktop', 'zh-phone']

const owner = { username: 'owner', password: 'drill-password-1' }
const school = 'Gymnasium <Nord> & Süd'
const bookingHeadings = 'reference;date;from;to;name;price'

class Company extends BorderCompany {
  clock = new Clock('2030-03-25T09:00:00+08:00')
  travelDay = '2030-03-28'
}

export async function startServer() {
  const company = new Company()
  await company.open()
  assert.equal((await company.changeSettings(taxSettings)).status, 200)
  await company.kill()
  const { server, clock, folder } = company
  server.env = clock.environment()

  /** @param {number} days */
  async function passDays(days) {
    await server.stop()
    clock.advance(days * day)
    server.env = clock.environment()
    await server.start()
  }
  return { ...(await startPrepared(server, folder)), passDays }
}

/** @param {string} csv @returns {Record<string, string>[]} */
const rowsOf = (csv) => Papa.parse(csv, { header: true, skipEmptyLines: true }).data

/** Each entry as "date event: account/tax code amount, ...", with credits negative. @param {string} csv @returns {string[]} */
function entriesOf(csv) {
  const entries = new Map()
  for (const { entry, date, event, account, tax_code: code, debit, credit } of rowsOf(csv)) {
    const posting = `${account}${code && `/${code}`} ${debit || `-${credit}`}`
    entries.set(entry, entries.has(entry) ? `${entries.get(entry)}, ${posting}` : `${date} ${event}: ${posting}`)
  }
  return [...entries.values()]
}

export default async function ({ open, step, t, language, server }) {
  let staff = await open(owner)
  let accountPath, invoice, march
  const dialog = () => staff.page.getByRole('dialog')
  const germany = language === 'zh' ? '德国' : 'Germany'
  const austria = language === 'zh' ? '奥地利' : 'Austria'

  /** @param {string} kind @param {string[]} lines */
  async function chooseFile(kind, lines) {
    await staff.field(t('c.movingIn.kind')).selectOption(kind)
    await staff.field(t('c.movingIn.choose')).setInputFiles({ name: `${kind}.csv`, mimeType: 'text/csv', buffer: Buffer.from(lines.join('\r\n')) })
  }

  /** @param {string} kind @param {string[]} lines @param {string} value */
  async function importFile(kind, lines, value) {
    await chooseFile(kind, lines)
    await visible(staff.page.getByText(t('c.movingIn.ready')))
    await visible(staff.page.getByText(value, { exact: true }))
    await staff.inspect(`${kind}-preview`)
    await staff.button(t('c.movingIn.run')).click()
    await visible(staff.page.getByText(t('c.movingIn.done')))
  }

  /** @param {{ from: string, to: string, date: string }} trip @param {string} amount */
  async function chargeSchool(trip, amount) {
    await chooseTrip(staff, trip)
    await enterPassengers(staff, [{ name: 'Mia Huber' }])
    await focused(staff, staff.field(t('c.counter.tendered')))
    await staff.page.getByRole('button', { name: t('c.billingAccounts.counter.charge') }).click()
    await staff.field(t('c.billingAccounts.counter.account')).selectOption({ index: 1 })
    await staff.inspect('charge')
    await staff.button(t('c.billingAccounts.counter.confirm')).click()
    await finishedSale(staff)
    await visible(staff.page.getByText(t('c.billingAccounts.counter.sold', { amount, name: school })))
    await enter(staff, staff.button(t('c.counter.nextSale')))
  }

  /** @param {string} action @param {string} name @returns {Promise<Buffer>} */
  async function download(action, name) {
    const [file] = await Promise.all([staff.page.waitForEvent('download'), staff.button(t(action)).click()])
    assert.equal(file.suggestedFilename(), name)
    return readFileSync(await file.path())
  }

  /** @param {string} role @param {string} number */
  async function typeAccountNumber(role, number) {
    const { accounts } = await staff.api('GET', '/admin/accounting/chart')
    const field = staff.field(accounts.find((each) => each.role === role)[`name_${language}`])
    await field.fill(number)
    return field
  }

  async function saveChart() {
    // The message of an earlier save may still be there.
    const [response] = await Promise.all([staff.page.waitForResponse((each) => each.request().method() === 'PUT'), staff.button(t('c.ui.save')).click()])
    assert.equal(response.status(), 200)
    await staff.page.locator('main [type=submit]:not([aria-busy=true])').waitFor()
  }

  await step('a file with a bad row is not imported', async () => {
    await staff.goto('/moving-in')
    await chooseFile('bookings', [bookingHeadings, 'A-1;28.03.2030;S0;S2;Jörg Maier;23,80', 'A-2;10.04.2030;S0;Nowhere;Eva Roth;23,80'])
    await visible(staff.page.getByRole('listitem').filter({ hasText: t('c.movingIn.line', { line: 3 }) }).getByText('Nowhere', { exact: true }))
    assert.equal(await staff.button(t('c.movingIn.run')).count(), 0)
    await staff.inspect('bad-row')
  })

  await step('the company brings two bookings, a pass and a voucher', async () => {
    await importFile('bookings', [bookingHeadings, 'A-1;28.03.2030;S0;S2;Jörg Maier;23,80', 'A-2;10.04.2030;S0;S2;Eva Roth;23,80'], '€47.60')
    await importFile('passes', ['reference;product;name;price;first_day;rides_left', 'P-1;ten-trips;Lena Graf;119,00;20.03.2030;10'], '€119')
    await importFile('vouchers', ['code;balance', 'GUTSCHEIN-2029-0042;25,00'], '€25')
  })

  await step('a school gets an account, and buys a trip in March and one to Austria in April', async () => {
    await followSidebar(staff, '/console/billing-accounts')
    await staff.button(t('c.billingAccounts.add')).click()
    const terms = { name: school, address: 'Schulweg 2, 94032 Passau', creditLimit: '500', daysToPay: '14' }
    for (const [name, text] of Object.entries(terms)) await staff.field(t(`c.billingAccounts.${name}`), dialog()).fill(text)
    await staff.inspect('terms')
    await staff.button(t('c.ui.save')).click()
    await visible(staff.page.getByRole('heading', { name: school }))
    accountPath = new URL(staff.page.url()).pathname.slice('/console'.length)
    await openShift(staff, { float: '0' })
    await chargeSchool({ from: 'S0', to: 'S2', date: '+3' }, '€23.80')
    await chargeSchool({ from: 'S2', to: 'S3', date: '+16' }, '€15')
  })

  await step('March cannot be closed while it lasts', async () => {
    await staff.goto('/month-end/2030-03')
    await visible(staff.button(t('c.monthEnd.downloadDraft')))
    assert.equal(await staff.button(t('c.monthEnd.close')).count(), 0)
  })

  await step('in April the school gets its invoice, and pays it', async () => {
    await staff.page.goto('about:blank')
    await server.passDays(8)
    staff = await open(owner)
    await staff.goto(accountPath)
    await staff.button(t('c.billingAccounts.issue.action')).click()
    await staff.button(t('c.billingAccounts.issue.action'), dialog()).click()
    await visible(staff.page.getByText(t('c.billingAccounts.invoice.states.open'), { exact: true }))
    await staff.inspect('invoiced')
    await staff.button(t('c.billingAccounts.payment.record')).click()
    invoice = await staff.field(t('c.billingAccounts.payment.reference'), dialog()).inputValue()
    assert.equal(await staff.field(t('c.billingAccounts.amount'), dialog()).inputValue(), '38.80')
    await staff.button(t('c.ui.save')).click()
    await visible(staff.page.getByText(t('c.billingAccounts.invoice.states.paid'), { exact: true }))
    await staff.inspect('paid')
  })

  await step("the accountant's numbers are saved, and a wrong one is refused at its field", async () => {
    await followSidebar(staff, '/console/month-end')
    await staff.inspect('months')
    await staff.page.getByRole('link', { name: t('c.monthEnd.chart.title') }).click()
    await typeAccountNumber('fares', '8400')
    const code = staff.field(t('c.monthEnd.chart.fields.code'), staff.page.getByRole('group', { name: `${germany} 19%` }))
    await code.fill('=U19')
    await staff.button(t('c.ui.save')).click()
    await focused(staff, code.and(staff.page.locator('[aria-invalid=true]')))
    await staff.inspect('chart')
    await code.fill('U19')
    await saveChart()
  })

  await step('March shows what was earned apart from what is still owed', async () => {
    await staff.page.locator('main').getByRole('link', { name: t('c.monthEnd.title') }).click()
    await staff.page.getByRole('row').filter({ hasText: t('c.monthEnd.statuses.over') }).getByRole('link').click()
    await visible(staff.page.locator('[data-figure=earned]'))
    // Earned: the two trips of 28 March. Owed: an imported trip (20), the pass (100) and the trip to Austria (13.71).
    assert.deepEqual(await staff.page.locator('[data-figure] > :nth-child(2)').allInnerTexts(), ['€40', '€133.71', '€5.09', '€38.80'])
    await staff.inspect('month')
  })

  await step('it is closed, and its download has the postings and the tax', async () => {
    await staff.button(t('c.monthEnd.close')).click()
    await visible(dialog().getByText(t('c.monthEnd.confirmCloseText')))
    await staff.inspect('confirmation')
    await staff.button(t('c.monthEnd.close'), dialog()).click()
    await dialog().waitFor({ state: 'hidden' })
    march = await download('c.monthEnd.download', 'books-2030-03.zip')
    await staff.inspect('closed')
    const files = unzip(march)
    assert.deepEqual(entriesOf(files['postings.csv']), [
      '2030-03-25 opening_balance: 9000 20.00, 2100/U19 -20.00',
      '2030-03-25 opening_balance: 9000 20.00, 2100/U19 -20.00',
      '2030-03-25 opening_balance: 9000 100.00, 2110/U19 -100.00',
      '2030-03-25 opening_balance: 9000 25.00, 2030 -25.00',
      '2030-03-25 sale: 1200 23.80, 2100/U19 -20.00, 2200/U19 -3.80',
      '2030-03-25 sale: 1200 15.00, 2100/AT10 -10.91, 2200/AT10 -1.09, 2100/DE7 -2.80, 2200/DE7 -0.20',
      '2030-03-28 earned: 2100/U19 40.00, 8400/U19 -40.00',
    ])
    assert.deepEqual(rowsOf(files['tax.csv']).map(({ tax_code: code, net, tax }) => [code, net, tax]), [['AT10', '10.91', '1.09'], ['DE7', '2.80', '0.20'], ['U19', '20.00', '3.80']])
  })

  await step("April's download has the invoice, which is dated then, and its payment", async () => {
    await staff.goto('/month-end/2030-04')
    const files = unzip(await download('c.monthEnd.downloadDraft', 'books-2030-04-draft.zip'))
    assert.deepEqual(entriesOf(files['postings.csv']), ['2030-04-02 account_payment: 1020 38.80, 1200 -38.80'])
    assert.match(files[`invoices/${invoice}.pdf`], /^%PDF-/)
    for (const text of ['>Gymnasium &lt;Nord&gt; &amp; Süd<', '>5.09</cbc:TaxAmount>', '>38.80</cbc:PayableAmount>', '>2030-04-16</cbc:DueDate>']) {
      assert(files[`invoices/${invoice}.xml`].includes(text), `the invoice lacks ${text}`)
    }
  })

  await step('a new account number leaves the closed month as it was', async () => {
    await staff.goto('/month-end/chart')
    await typeAccountNumber('fares', '4400')
    await saveChart()
    await staff.goto('/month-end/2030-03')
    assert(march.equals(await download('c.monthEnd.download', 'books-2030-03.zip')))
  })

  await step('the tax report has the same tax, by country', async () => {
    const rows = await readReportRows(staff, '/reports/tax?from=2030-03-25&until=2030-03-25')
    assert.deepEqual(rows.map((cells) => [cells[1], cells[2], cells.at(-1)]), [[austria, '10%', '€1.09'], [germany, '7%', '€0.20'], [germany, '19%', '€3.80']])
    await staff.inspect('tax-report')
    await staff.goto('/accounting')
    await staff.inspect('closed-days')
    await staff.page.getByRole('link', { name: t('c.finance.accounting.monthEnd') }).click()
    await visible(staff.page.getByRole('row').getByText(t('c.monthEnd.statuses.closed'), { exact: true }))
  })
}
