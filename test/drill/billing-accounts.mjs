// A school that buys at the counter on account, over five months.
import { day, hour } from '../compat/lib/clock.mjs'
import { balanceOf, from, Operator, poll, price, scheme, to } from './account-operator.mjs'
import { stationCodes } from './agency-office.mjs'
import { traveller } from './client.mjs'
import { csvRows } from './csv-rows.mjs'
import { Inbox } from './guest-mail.mjs'
import { missingTexts } from './pdf-text.mjs'
import { importLine, removeFolder, run } from './server.mjs'

export const title = 'billing accounts: one invoice a month that never changes, and nothing unpaid is shown as received'

const files = {
  'products.toml': '[[product]]\ncode = "ten"\nkind = "pass"\nname_zh = "十次卡"\nname_en = "Ten rides"\namount = 119000\nrides = 10\nvalid_days = 60\n'
    + '[[product]]\ncode = "gift"\nkind = "gift_card"\nname_zh = "gift"\namount = 5000\n',
  'invoices.toml': '[seller]\nname = "Donau Bus GmbH"\ntax_number = "DE123456789"\naddress = "Bahnhofstraße 1, 94032 Passau"\ncountry = "DE"\niban = "DE89370400440532013000"\nbic = "COBADEFFXXX"\n'
    + '[[tax]]\nfrom = 2020-01-01\npermille = 70\n[[tax]]\nfrom = 2020-01-01\npermille = 190\nproducts = ["ten"]\n',
}
const passPrice = 119_000
const email = 'office@school.example'
const terms = { buyer: { name: 'Gymnasium <Nord> & Süd', address: 'Schulweg 2, 94032 Passau', country: 'DE', language: 'en' }, email, credit_limit: 1_000_000, days_to_pay: 14 }

// What the clerk `head` and finance do with one account.
class Account {
  constructor(operator, number) {
    Object.assign(this, { operator, number, path: `admin/billing-accounts/${number}` })
  }

  static async open(operator, changes) {
    return new Account(operator, (await operator.must('head', 'POST', 'admin/billing-accounts', { ...terms, ...changes })).number)
  }

  charge = ({ order_id: id }, key) => this.operator.call('head', 'POST', `admin/counter/orders/${id}/charge`, { account: this.number }, key)
  sell = async (ahead) => (await this.charge(await this.operator.hold('head', ahead))).body
  details = () => this.operator.must('head', 'GET', this.path)
  owes = async () => 0 - (await this.details()).account.balance.amount
  issue = async () => (await this.operator.must('head', 'POST', 'admin/billing-invoices', { account: this.number })).invoices
  pay = (amount, reference, key) => this.operator.call('head', 'POST', `${this.path}/payments`, { date: this.operator.clock.date(-1), amount, reference }, key)
  statement = (month) => this.operator.must('head', 'GET', `${this.path}/statement?month=${month}`)
}

const refund = (operator, { order_id: id, tickets }) => operator.must('head', 'POST', `admin/bookings/${id}/refunds`, { ticket_ids: tickets.map(({ ticket_id }) => ticket_id) })
const file = (operator, { number }, format) => operator.call('head', 'GET', `admin/billing-invoices/${number}?format=${format}`)
const listed = async (operator, { number }) => (await operator.must('head', 'GET', 'admin/invoices')).invoices.find((each) => each.number === number)
const taxOf = (gross, percent) => gross - Math.round((gross * 100) / (100 + percent))

async function change(operator, { order_id: id, tickets }, ahead, destination = to) {
  const legs = [{ departure_id: await operator.departure(ahead), from, to: destination, class: 'second' }]
  return (await operator.must('head', 'POST', `admin/bookings/${id}/changes`, { ticket_ids: [tickets[0].ticket_id], legs })).order
}

async function shortRide(operator) {
  const sale = await operator.sale(12)
  sale.legs[0].to = stationCodes(2)
  const { order_id: id } = await operator.must('head', 'POST', 'admin/counter/orders', sale)
  return operator.must('head', 'POST', `admin/orders/${id}/payments`, { method: 'counter' })
}

async function setUp(check, operator) {
  const create = (body, key) => operator.call('head', 'POST', 'admin/billing-accounts', body, key)
  const [first, again] = [await create(terms, 'school'), await create(terms, 'school')]
  const { accounts } = await operator.must('head', 'GET', 'admin/billing-accounts')
  check('a repeated request sets up one account', first.status === 201 && again.body.number === first.body.number && accounts.length === 1, first.text + again.text)
  const wrong = [{ email: 'nobody' }, { buyer: { name: 'No address' } }, { buyer: { ...terms.buyer, country: 'QQ' } }, { days_to_pay: -1 }]
  const fields = (await Promise.all(wrong.map((each) => create({ ...terms, ...each })))).map(({ body }) => body.field).join()
  check('wrong terms are refused by their field', fields === 'email,address,country,days_to_pay', fields)
  return new Account(operator, first.body.number)
}

async function limit(check, operator) {
  const firm = await Account.open(operator, { buyer: { ...terms.buyer, name: 'Small firm' }, email: undefined, credit_limit: 1.5 * price })
  const holds = [await operator.hold('head', 5), await operator.hold('head', 5), await operator.hold('head', 5)]
  const answers = await Promise.all(holds.map((each) => firm.charge(each, each.order_id)))
  const refused = answers.filter(({ body }) => body.code === 'insufficient_balance' && body.missing.amount === price / 2)
  check('of three sales at once, only one is within the limit', refused.length === 2 && (await firm.owes()) === price, answers.map(({ text }) => text).join())
  const sold = answers.find(({ status }) => status === 200).body
  const again = await firm.charge(sold, sold.order_id)
  check('a repeat charges nothing more', again.headers['idempotency-replayed'] === 'true' && (await firm.owes()) === price, again.text)
  await operator.must('head', 'PUT', firm.path, { ...terms, email: undefined, credit_limit: 0, active: false })
  check('a suspended account cannot be charged', (await firm.charge(holds.find(({ order_id: id }) => id !== sold.order_id))).body.code === 'billing_account_suspended')
  const voided = await operator.must('head', 'POST', `admin/counter/orders/${sold.order_id}/void`, {})
  check('a void goes back to it, not out of the drawer', voided.cash_paid_out.amount === 0 && voided.cash_due.amount === 0 && (await firm.owes()) === 0, JSON.stringify(voided))
  return firm
}

// Its sales are voided, so the account gets no invoice.
async function notPaid(check, operator, inbox) {
  const club = await Account.open(operator, { buyer: { ...terms.buyer, name: 'Club' }, email: undefined })
  const pupil = 'pupil@school.example'
  const { body: sold } = await club.charge(await operator.must('head', 'POST', 'admin/counter/orders', { ...(await operator.sale(5)), email: pupil, language: 'en' }))
  const isTrue = ({ text }) => /Charged to account: \D*200\.00/.test(text) && !/Total paid|Paid so far|agent|in person/.test(text)
  const confirmation = await inbox.email(pupil, 1)
  check("the passenger's email says charged, not paid", isTrue(confirmation), confirmation.text)
  await operator.must('head', 'POST', `admin/orders/${sold.order_id}/confirmations`)
  const copy = await inbox.email(pupil, 2)
  check('and so does its copy', isTrue(copy), copy.text)
  const row = csvRows((await operator.call('head', 'GET', 'admin/order-export?format=csv&lang=en')).text).find((each) => Object.values(each).includes(sold.order_id))
  check('the order export has it as charged, not paid', `${row.Paid} ${row['Charged to account']} ${row['Paid by']}` === '0.00 200.00 On account', JSON.stringify(row))
  const { body: own } = await club.charge(await operator.must('buyer', 'POST', 'orders', await operator.sale(5)))
  const statement = await operator.must('buyer', 'GET', 'statement')
  check("so has a customer's statement", statement.lines[0].method === 'on_account' && statement.totals[0].paid.amount === 0, JSON.stringify(statement))
  for (const { order_id: id } of [sold, own]) await operator.must('head', 'POST', `admin/counter/orders/${id}/void`, {})
}

async function firstMonth(check, operator, school) {
  const orderCard = (card) => operator.must('head', 'POST', 'admin/counter/card-orders', { card })
  check('a gift card cannot be charged', (await school.charge(await orderCard({ product: 'gift' }))).body.code === 'not_chargeable')
  const pass = (await school.charge(await orderCard({ product: 'ten', holder: traveller(900) }))).body
  const [kept, refundedLater, refundedNow, cancelled] = [await school.sell(12), await school.sell(12), await school.sell(3), await school.sell(4)]

  const back = await refund(operator, refundedNow)
  const fee = price - back.order.refunded.amount
  const { money } = await operator.must('head', 'GET', `admin/bookings/${refundedNow.order_id}`)
  check('a refund goes to the account and is never due in cash', fee > 0 && back.cash_paid_out.amount === 0 && back.cash_due.amount === 0 && money.due_at_counter.amount === 0
    && money.refunded_to[0].tender.code === 'billing.account' && money.on_account[0].name === terms.buyer.name, JSON.stringify([back, money]))
  const receipt = await operator.call('head', 'GET', `admin/counter/orders/${refundedNow.order_id}/tickets.pdf?lang=en`)
  check('its receipt says charged, not paid', missingTexts(receipt.bytes, ['Charged to account', 'Credited to account', terms.buyer.name, 'Paid', 'Still to be refunded']).join() === 'Paid,Still to be refunded')
  await operator.must('head', 'POST', `admin/departures/${await operator.departure(4)}/cancel`, {})
  await poll(async () => (await operator.must('head', 'GET', `admin/orders/${cancelled.order_id}`)).status !== 'TICKETED')

  const { code } = await operator.must('head', 'POST', 'admin/vouchers', { amount: 5000, reason: 'Goodwill' })
  const withVoucher = await operator.hold('head', 12)
  await operator.must('head', 'POST', `admin/counter/orders/${withVoucher.order_id}/vouchers`, { code })
  await school.charge(withVoucher)
  const [inCash, invoiced] = [await shortRide(operator), await shortRide(operator)]
  const longer = await change(operator, inCash, 12)
  await school.charge(longer)
  await operator.must('head', 'PUT', `admin/bookings/${invoiced.order_id}/invoices`, { name: 'A parent' })
  check('a booking with an invoice of its own cannot be charged', (await school.charge(await change(operator, invoiced, 12))).body.code === 'booking_invoiced')
  const own = await operator.call('head', 'PUT', `admin/bookings/${kept.order_id}/invoices`, { name: 'A teacher' })
  check('nor does a charged one get its own', own.body.code === 'invoiced_monthly', own.text)

  const fares = 2 * price + fee + (price - 5000) + longer.due.amount
  check('the account owes all of it', (await school.owes()) === passPrice + fares, await school.owes())
  check('a month that is not over gets no invoice', (await school.issue()).length === 0)
  return { pass, kept, refundedLater, withVoucher, fares, cash: inCash.total.amount + invoiced.total.amount }
}

async function notReceived(check, operator, shift, cash) {
  const closed = await operator.must('head', 'POST', `admin/shifts/${shift.shift_id}/close`, { counted: cash, note: 'Counted' })
  check('the shift expects only real cash', closed.expected.amount === cash, JSON.stringify(closed))
  const report = async (name, query = '') => (await operator.must('head', 'GET', `admin/reports/${name}?from=${operator.clock.date()}&until=${operator.clock.date()}${query}`)).rows
  const tenders = await report('tenders')
  check('so does the tenders report', tenders.length === 1 && JSON.stringify(tenders).includes(String(cash)), JSON.stringify(tenders))
  const methods = JSON.stringify(await report('sales', '&by=method'))
  check('sales on account are a method of their own', methods.includes('on_account') && !methods.includes('agency_prepaid'), methods)
}

async function firstInvoice(check, operator, inbox, school, { month, pass, kept, refundedLater, withVoucher, fares }) {
  const credited = (await refund(operator, refundedLater)).order.refunded.amount
  await operator.must('head', 'POST', `admin/counter/orders/${withVoucher.order_id}/infants`, { ticket_ids: [withVoucher.tickets[0].ticket_id], passenger: { ...traveller(901), type: 'child' } })
  check('finance sees that a month is to be invoiced', (await school.details()).account.invoice_due)
  const runs = await Promise.all([1, 2].map(() => operator.must('head', 'POST', 'admin/billing-invoices', {})))
  const issued = runs.flatMap(({ invoices }) => invoices)
  const [invoice] = issued
  check('two runs issue one invoice, and none for a voided sale', issued.length === 1 && invoice.month === month && invoice.due_date === operator.clock.date(14), JSON.stringify(runs))
  const { closing } = await school.statement(month)
  check("it is the month's statement, without the later refund and infant", invoice.total.amount === passPrice + fares && closing.amount === -invoice.total.amount, JSON.stringify([invoice, closing]))
  const row = await listed(operator, invoice)
  // Each ticket's tax was rounded when it was sold. The voucher lowers none.
  check('it is in the normal list, with the tax of each rate', row?.month === month && Math.abs(row.tax.amount - taxOf(passPrice, 19) - taxOf(fares + 5000, 7)) <= 3, JSON.stringify(row))
  check('and the total that this tax is of', row.total.amount === invoice.total.amount + 5000, JSON.stringify(row))
  const [pdf, xml] = [await file(operator, invoice, 'pdf'), await file(operator, invoice, 'xml')]
  const missing = missingTexts(pdf.bytes, [terms.buyer.name, pass.reference, kept.reference, refundedLater.reference, 'Ten rides', 'Paid by voucher', 'DE89 3704 0044 0532 0130 00', invoice.due_date])
  check('it names the bookings, the due date and the bank account', missing.length === 0 && xml.text.includes(`DueDate>${invoice.due_date}<`), missing.join())
  const mail = await inbox.email(email, 1)
  check('the school gets both files by email', mail.subject.includes(invoice.number) && mail.text.includes('DE89 3704') && !mail.html.includes('<Nord>')
    && mail.files[`${invoice.number}.xml`]?.toString() === xml.text && `${invoice.number}.pdf` in mail.files, mail.text)
  return { invoice, xml: xml.text, credited }
}

async function creditNote(check, operator, school, { invoice, xml, credited }) {
  await operator.must('head', 'PUT', school.path, { ...terms, buyer: { ...terms.buyer, name: 'Renamed school' } })
  const before = (await school.details()).account
  check('an unpaid invoice becomes overdue', before.overdue.amount === invoice.total.amount, JSON.stringify(before))
  const [note] = await school.issue()
  const row = await listed(operator, note)
  check("the next month's refund is a credit note with the ticket's tax", note.kind === 'credit_note' && note.total.amount === -credited && row.corrects === invoice.number
    && row.tax.amount === taxOf(price, 7) - taxOf(price - credited, 7), JSON.stringify([note, row]))
  check('the first invoice is unchanged', (await file(operator, invoice, 'xml')).text === xml)
  return invoice.total.amount - credited
}

async function payments(check, school, open) {
  const state = ({ account }) => [account.open.amount, account.overdue.amount, account.balance.amount].join()
  check('the credit note lowers what is open', state(await school.details()) === `${open},${open},${-open}`)
  await school.pay(open, 'Transfer', 'paid')
  const { body: paid } = await school.pay(open, 'Transfer', 'paid')
  check('a repeated payment settles it once', paid.payments.length === 1 && state(paid) === '0,0,0', JSON.stringify(paid))
  const refused = [await school.pay(1, 'Transfer', 'paid'), await school.pay(0, 'Nothing'), await school.pay(-1, 'Paid back')].map(({ body }) => body.code).join()
  check('another amount under its key, none, or paying back a debt are refused', refused === 'idempotency_key_reused,invalid_field,invalid_field', refused)
  await school.operator.must('head', 'PUT', school.path, { ...terms, credit_limit: 0 })
  const reverse = () => school.operator.must('head', 'POST', `${school.path}/payments/${paid.payments[0].payment_id}/reversal`, {})
  await reverse()
  const reversed = await reverse()
  check('a payment is reversed once, even beyond the limit', reversed.payments[0].reversed && state(reversed) === `${open},${open},${-open}`, JSON.stringify(reversed))
  await school.pay(open + 500, 'Too much')
  const postings = await school.operator.postings()
  const books = ['receivables', 'bank'].map((role) => balanceOf(postings, role)).join()
  check("the books have the account's balance, and what the bank got", books === `-500,${open + 500}`, books)
  check('credit can be paid back', state((await school.pay(-500, 'Paid back')).body) === '0,0,0')
}

// The train was late a month ago.
async function lateCompensation(check, operator, school, { kept }) {
  await operator.must('head', 'PUT', `admin/departures/${kept.legs[0].departure_id}/cause`, { cause: 'technical' })
  await operator.must('head', 'PUT', `admin/bookings/${kept.order_id}/compensation`, { due: price / 2 })
  const { due } = await operator.must('head', 'GET', `admin/counter/orders/${kept.order_id}/cash`)
  check('compensation goes to the account, weeks later too', due.amount === 0 && (await school.owes()) === -price / 2, await school.owes())
  await operator.restart(() => operator.clock.advance(31 * day))
  const [note] = await school.issue()
  const row = await listed(operator, note)
  check('and is on the credit note of its month', note.total.amount === -price / 2 && row.tax.amount === taxOf(price / 2, 7), JSON.stringify(row))
}

async function creditIsSetOff(check, operator, inbox, school) {
  await operator.must('head', 'PUT', school.path, { ...terms, email: 'new@school.example' })
  await school.sell(3)
  await operator.restart(() => operator.clock.advance(31 * day))
  const [{ total, open }] = await school.issue()
  const { text } = await inbox.email('new@school.example', 1)
  check('the next invoice asks only for what the credit leaves', total.amount === price && open.amount === price / 2 && /Amount due: \D*100\.00/.test(text), text)
}

async function billInChina(check, operator, inbox, school) {
  await operator.must('head', 'PATCH', 'admin/catalog/settings', { values: { country: 'CN' } })
  await operator.must('head', 'PUT', school.path, { ...terms, buyer: { ...terms.buyer, language: 'zh' }, email: 'china@school.example' })
  await school.sell(3)
  await operator.restart(() => operator.clock.advance(31 * day))
  const [{ number }] = await school.issue()
  const { subject, text, files: attached } = await inbox.email('china@school.example', 1)
  check('in China its email calls it a bill, and says that it is no 发票', subject.includes('账单') && text.includes('不是发票。如需发票') && text.split('发票').length === 3, subject + text)
  const missing = missingTexts(attached[`${number}.pdf`], ['账单 Bill', '本单据不是发票'])
  check('and so does its PDF', missing.length === 0, missing.join())
}

export async function drill(check) {
  const inbox = await new Inbox().start()
  const operator = new Operator(inbox)
  operator.clock.advance(16 * day)
  importLine(operator.folder, { seats: 100, code: stationCodes, files })
  await operator.start()
  try {
    await operator.agency.client.signIn('head')
    run('staff', 'appoint', 'head', '--data', operator.server.data)
    const shift = await operator.must('head', 'POST', 'admin/shifts', { opening_float: 0 })
    const month = operator.clock.date().slice(0, 7)
    const school = await setUp(check, operator)
    await limit(check, operator)
    await notPaid(check, operator, inbox)
    const sold = await firstMonth(check, operator, school)
    await notReceived(check, operator, shift, sold.cash)
    await operator.restart(() => operator.clock.advance(7 * day))
    const issued = await firstInvoice(check, operator, inbox, school, { month, ...sold })
    await operator.must('head', 'PUT', 'admin/compensation/scheme', scheme)
    await operator.restart(() => operator.clock.advance(5 * day + 12 * hour))
    const late = `admin/departures/${sold.kept.legs[0].departure_id}`
    await operator.must('head', 'POST', `${late}/delay`, { minutes: 90 })
    await operator.must('head', 'PUT', `${late}/cause`, { cause: 'weather' })
    await operator.restart(() => operator.clock.advance(26 * day))
    await payments(check, school, await creditNote(check, operator, school, issued))
    await lateCompensation(check, operator, school, sold)
    await creditIsSetOff(check, operator, inbox, school)
    await billInChina(check, operator, inbox, school)
    await operator.stop()
    const { clean, out } = operator.server.verify()
    check('the journals verify', clean, out)
  } finally {
    await operator.stop()
    removeFolder(operator.folder)
  }
}
