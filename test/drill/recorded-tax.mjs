// Every kind of invoice and credit note of a company that crosses borders, and its tickets and receipts.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { poll } from './account-operator.mjs'
import { BorderCompany, taxSettings } from './border-company.mjs'
import { traveller } from './client.mjs'
import { brokenRules } from './en16931-rules.mjs'
import { missingTexts } from './pdf-text.mjs'
import { ublValues } from './priced-line.mjs'

export const title = 'recorded-tax: documents show the tax of the sale, and CEN’s rules for EN 16931 accept every invoice'

const school = { name: 'Heide-Schule', address: 'Schulweg 2, 94032 Passau', country: 'DE', language: 'en' }

// "S 19.0 20.00 3.80" for each rate: its category, percent, net amount and tax.
const subtotalsOf = (xml) =>
  [...xml.matchAll(/<cac:TaxSubtotal>.*?<\/cac:TaxSubtotal>/g)].map(([part]) =>
    [ublValues(part, 'ID')[0], ...['Percent', 'TaxableAmount', 'TaxAmount'].flatMap((name) => ublValues(part, name))].join(' '))

class Scene extends BorderCompany {
  // The XML of every document that was read, by its description.
  documents = new Map()

  constructor(check) {
    super()
    this.check = check
  }

  invoice(order) {
    return this.buyer.ok('PUT', `orders/${order.order_id}/invoice`, school)
  }

  // Checks the order's documents, each given as its kind and its subtotals. Returns them with their XML.
  async expectDocuments(what, order, expected) {
    const { invoices } = await this.buyer.ok('GET', `orders/${order.order_id}/invoice`)
    for (const each of invoices) {
      each.xml = (await this.buyer.call('GET', `orders/${order.order_id}/invoice.xml?number=${each.number}`)).text
      if (![...this.documents.values()].includes(each.xml)) this.documents.set(`${each.kind} ${each.number} (${what})`, each.xml)
    }
    const found = invoices.map(({ kind, xml }) => `${kind}: ${subtotalsOf(xml).join(', ')}`)
    this.check(what, isDeepStrictEqual(found, expected), found.join('\n         '))
    return invoices
  }

  async expectPrinted(what, path, texts, absent = []) {
    const { bytes, status, text } = await (path.startsWith('admin/') ? this.owner : this.buyer).call('GET', `${path}?lang=en`)
    if (process.env.SCREENSHOT_DIR) writeFileSync(join(process.env.SCREENSHOT_DIR, `${what.replace(/\W+/g, '-')}.pdf`), bytes)
    const missing = status === 200 ? missingTexts(bytes, texts) : [text]
    const unwanted = status === 200 ? absent.filter((each) => missingTexts(bytes, [each]).length === 0) : []
    this.check(what, missing.length + unwanted.length === 0, `missing: ${missing.join(' | ')}; unwanted: ${unwanted.join(' | ')}`)
  }

  refund(order, ...tickets) {
    return this.owner.afterSale('refund', order, tickets.length ? { ticket_ids: tickets.map((index) => order.tickets[index].ticket_id) } : {})
  }
}

async function checkSettings(scene) {
  const { check, owner } = scene
  const saved = await scene.changeSettings(taxSettings)
  await scene.changeSettings({ 'seller-bank': taxSettings['seller-bank'] })
  const { settings } = await owner.ok('GET', 'admin/catalog/settings')
  const stored = Object.fromEntries(settings.filter(({ name }) => name in taxSettings).map(({ name, value }) => [name, value]))
  check('bank details, rates and borders come back as they were saved, also after another change', isDeepStrictEqual(stored, taxSettings), saved.text + JSON.stringify(stored))

  const [crossing] = taxSettings['border-crossings']
  for (const [field, value] of [
    ['seller-iban', 'DE88 3704 0044 0532 0130 00'],
    ['seller-bic', 'COBA'],
    ['tax-rates[0].country', [{ from: '2020-01-01', permille: 70, country: 'ZZ' }]],
    ['tax-rates[0].up_to_km', [{ from: '2020-01-01', permille: 70, up_to_km: 0 }]],
    ['tax-rates[1].from', [{ from: '2020-01-01', permille: 70 }, { from: '2020-01-01', permille: 190, country: 'DE' }]],
    ['station-countries[0].code', [{ code: 'Austria', stations: ['S3'] }]],
    ['station-countries[0].stations[0]', [{ code: 'AT', stations: ['LNZ'] }]],
    ['station-countries[1].stations', [{ code: 'AT', stations: ['S3'] }, { code: 'SK', stations: ['S3'] }]],
    ['border-crossings[0].between', [{ ...crossing, between: ['S2'] }]],
    ['border-crossings[0].km', [{ between: crossing.between }]],
    ['border-crossings[0].km.AT', [{ ...crossing, km: { AT: 0 } }]],
    ['border-crossings[1].between', [crossing, { ...crossing, between: ['S3', 'S2'] }]],
  ]) {
    const { body, text } = await scene.changeSettings({ [field.split('[')[0]]: value })
    check(`a wrong ${field} is named, in both languages`, body.code === 'invalid_field' && body.field?.endsWith(field) && !body.detail_zh.includes(body.detail), text)
  }
}

async function checkDomesticSales(scene) {
  const family = await scene.sell('S0', 'S1', ['bicycle'], ['dog'], [])
  await scene.invoice(family)
  await scene.refund(family, 0)
  await scene.expectDocuments('a short ride, a bicycle and a dog have three rates, and a refund with its fee reverses the ticket’s lines', family, [
    'invoice: S 7.0 27.90 1.95, S 19.0 5.00 0.95, Z 0.0 3.00 0.00',
    'credit_note: S 7.0 9.30 0.65, S 19.0 3.66 0.70',
  ])

  const changed = await scene.sell('S0', 'S1')
  await scene.invoice(changed)
  const { order: longer } = await scene.owner.afterSale('change', changed, scene.ride('S0', 'S2'))
  await scene.invoice(longer)
  await scene.expectDocuments('a change reverses the old ticket', changed, ['invoice: S 7.0 9.30 0.65', 'credit_note: S 7.0 9.30 0.65'])
  await scene.expectDocuments('and invoices the new one with the fee', longer, ['invoice: S 19.0 20.84 3.96'])

  const pass = await scene.owner.takeCash(await scene.buyer.ok('POST', 'card-orders', { product: 'ten-trips', holder: { name: 'Ben Example' } }))
  await scene.invoice(pass)
  await scene.expectPrinted('a pass shows its tax', `orders/${pass.order_id}/pass.pdf`, ['Includes 19.0 % VAT (DE)', 'EUR 19.00'])
  await scene.refund(pass)
  await scene.expectDocuments('a pass is credited without its fee', pass, ['invoice: S 19.0 100.00 19.00', 'credit_note: S 19.0 90.00 17.10'])
}

async function checkRoutePasses(scene) {
  const buy = async (product) => {
    const pass = await scene.owner.takeCash(await scene.buyer.ok('POST', 'card-orders', { product, holder: { name: 'Ben Example' } }))
    await scene.invoice(pass)
    return pass
  }
  await scene.expectDocuments('a pass for a short route has the rate of that ride', await buy('local'), ['invoice: S 7.0 50.00 3.50'])
  // Germany has 10 of its 50 km. The refund is of 29 days, less the fee: 87.00.
  const commuter = await buy('commuter')
  await scene.refund(commuter)
  await scene.expectDocuments('one across a border is divided by distance', commuter, ['invoice: S 7.0 18.69 1.31, S 10.0 72.73 7.27', 'credit_note: S 10.0 63.27 6.33, S 7.0 16.26 1.14'])
}

async function checkBorderSales(scene) {
  // Of each ticket's 100 km and 30.00, Germany has 10, Austria 65 and Slovakia 25.
  const order = await scene.sell('S2', 'S4', [], [])
  const sold = 'S 10.0 49.09 4.91, S 7.0 5.61 0.39'
  await scene.invoice(order)
  const [invoice] = await scene.expectDocuments('two countries with one rate have one sum in the XML', order, [`invoice: ${sold}`])
  const note = 'VAT by country in EUR: AT 10.0 % (net 35.45) 3.55; DE 7.0 % (net 5.61) 0.39; SK 10.0 % (net 13.64) 1.36'
  scene.check('whose note has each country', ublValues(invoice.xml, 'Note').join() === note, invoice.xml)
  await scene.expectPrinted('the PDF has a sum for each country', `orders/${order.order_id}/invoice.pdf`, ['Tax DE 7.0 % (Net 5.61)', 'Tax AT 10.0 % (Net 35.45)', 'Tax SK 10.0 % (Net 13.64)'])
  await scene.expectPrinted('and so has each ticket', `orders/${order.order_id}/tickets.pdf`, ['Includes 7.0 % VAT (DE) EUR 0.20', 'Includes 10.0 % VAT (AT) EUR 1.77', 'Includes 10.0 % VAT (SK) EUR 0.68'])
  await scene.refund(order, 0)
  await scene.expectDocuments('a fee at a rate that the invoice lacks replaces the invoice', order, [
    `invoice: ${sold}`,
    `credit_note: ${sold}`,
    'invoice: S 10.0 24.54 2.46, S 7.0 2.81 0.19, S 19.0 2.52 0.48',
  ])
}

async function checkTestSale(scene) {
  const before = (await scene.invoice(await scene.sell('S0', 'S1'))).invoices[0].number
  const rehearsal = await scene.buyer.ok('POST', `orders/${(await scene.hold('S0', 'S2')).order_id}/payments`, { method: 'sandbox' })
  await scene.invoice(rehearsal)
  await scene.buyer.ok('POST', `orders/${rehearsal.order_id}/refunds`, {})
  const documents = await scene.expectDocuments('a test sale is invoiced and credited', rehearsal, ['invoice: S 19.0 20.00 3.80', 'credit_note: S 19.0 18.00 3.42'])
  const notice = 'TEST · not a real invoice'
  scene.check('in a series of its own, and says so', documents.every(({ number, xml }, index) => number.endsWith(`-TEST-00000${index + 1}`) && ublValues(xml, 'Note')[0] === notice), JSON.stringify(documents))
  await scene.expectPrinted('also on paper', `orders/${rehearsal.order_id}/invoice.pdf`, [notice])
  const after = (await scene.invoice(await scene.sell('S0', 'S1'))).invoices[0].number
  scene.check('the real series goes on without a gap', Number(after.slice(5)) === Number(before.slice(5)) + 1, `${before}, ${after}`)
}

async function checkChangeOfRates(scene) {
  const order = await scene.sell('S0', 'S2')
  await scene.owner.ok('PATCH', 'admin/catalog/settings', { values: { 'tax-rates': [{ from: '2020-01-01', permille: 70 }] } })
  const printed = `admin/counter/orders/${order.order_id}/tickets.pdf`
  await scene.expectPrinted('a receipt that is printed after the rates were edited has the tax of the sale', printed, ['Total EUR 23.80 Includes 19.0 % VAT (DE) EUR 3.80'])
  await scene.invoice(order)
  await scene.expectDocuments('and so has an invoice that is issued then', order, ['invoice: S 19.0 20.00 3.80'])
}

async function checkCompensation(scene, order) {
  const { examples } = await scene.owner.ok('GET', 'admin/compensation/scheme')
  await scene.owner.ok('PUT', 'admin/compensation/scheme', examples.find(({ code }) => code === 'delay_repay').scheme)
  await scene.invoice(order)
  await scene.owner.ok('POST', `admin/departures/${scene.departure}/delay`, { minutes: 40 })
  await scene.goToEveningOf(scene.travelDay)
  await scene.owner.ok('PUT', `admin/bookings/${order.reference}/compensation`, {})
  await scene.expectDocuments('compensation reverses a share of each country’s part, at the rates of the sale', order, [
    'invoice: S 10.0 10.91 1.09, S 7.0 2.80 0.20',
    'credit_note: S 10.0 5.45 0.55, S 7.0 1.40 0.10',
  ])
}

// The second month's refund outweighs its sale, so its credit note has negative lines.
async function checkMonthlyInvoices(scene) {
  await scene.owner.ok('PATCH', 'admin/catalog/settings', { values: taxSettings })
  const { number: account } = await scene.owner.ok('POST', 'admin/billing-accounts', { buyer: school, credit_limit: 100_000, days_to_pay: 14 })
  const charge = async (path, body, code) => {
    const order = `admin/counter/orders/${(await scene.owner.ok('POST', path, body)).order_id}`
    if (code) await scene.owner.ok('POST', `${order}/vouchers`, { code })
    return scene.owner.ok('POST', `${order}/charge`, { account })
  }
  const chargeRide = (code) => charge('admin/counter/orders', { legs: [scene.ride('S2', 'S4')], passengers: [traveller(++scene.travellers)] }, code)
  const invoiceMonth = async (what, printed, expected) => {
    await scene.goToEveningOf(scene.clock.date(31))
    const [{ number }] = (await scene.owner.ok('POST', 'admin/billing-invoices', { account })).invoices
    const { text: xml } = await scene.owner.call('GET', `admin/billing-invoices/${number}?format=xml`)
    scene.documents.set(`${what} ${number}`, xml)
    await scene.expectPrinted(`the ${what} prints how it is settled`, `admin/billing-invoices/${number}`, printed)
    const found = [...subtotalsOf(xml).sort(), ...ublValues(xml, 'PayableAmount')].join(', ')
    scene.check(`the ${what} has the recorded tax, and is payable`, found === expected, found)
  }
  await chargeRide((await scene.owner.ok('POST', 'admin/vouchers', { amount: 900, reason: 'Goodwill' })).code)
  const pass = await charge('admin/counter/card-orders', { card: { product: 'ten-trips', holder: { name: 'Ben Example' } } })
  await invoiceMonth('monthly invoice', ['Total EUR 149.00', 'Paid by voucher or in another way -9.00', 'Amount due EUR 140.00', `IBAN ${taxSettings['seller-iban']}`, 'Bank Commerzbank Köln'], 'S 10.0 24.55 2.45, S 19.0 100.00 19.00, S 7.0 2.80 0.20, 140.00')
  await chargeRide()
  await scene.refund(pass)
  // The refund reaches the account a moment later.
  await poll(() => scene.owner.ok('GET', `admin/billing-accounts/${account}`), (details) => details.account.balance.amount === -6290)
  await invoiceMonth('monthly credit note', ['Credited to your account EUR 77.10'], 'S 10.0 -24.55 -2.45, S 19.0 90.00 17.10, S 7.0 -2.80 -0.20, 77.10')
}

async function checkRewording(scene) {
  const reword = async (text) => {
    for (const key of ['invoice.title', 'invoice.total', 'ticket.reference']) await scene.owner.ok('PUT', `admin/texts/en/${key}`, { text: `${text} ${key}` })
  }
  const invoiced = async () => {
    const order = await scene.sell('S0', 'S1')
    await scene.invoice(order)
    return `orders/${order.order_id}/invoice.pdf`
  }
  const before = await invoiced()
  await reword('First')
  const after = await invoiced()
  await reword('Second')
  await scene.expectPrinted('a rewording does not reach an issued invoice', before, ['Total EUR 9.95', 'Booking ref.'], ['First', 'Second'])
  await scene.expectPrinted('which keeps the words of its day', after, ['First invoice.title', 'First invoice.total', 'First ticket.reference'], ['Second'])
}

// Two imported short rides are changed for longer ones: one in cash, and one on the account that this returns.
async function changeImportedBookings(scene) {
  const { check, owner } = scene
  const rows = ['OLD-1', 'OLD-2'].map((reference) => `${reference},${scene.travelDay},S0,S1,Rider ${reference},9.95\n`)
  await owner.ok('POST', 'admin/imports/bookings', `reference,date,from,to,name,price\n${rows.join('')}`)
  const change = async (q) => {
    const [{ order_id: id }] = (await owner.ok('POST', 'admin/order-searches', { q, scope: 'booking' })).orders
    return (await owner.ok('POST', `admin/bookings/${id}/changes`, { ticket_ids: [`${id}-1`], legs: [scene.ride('S0', 'S2')] })).order
  }
  const { order_id: id } = await owner.takeCash(await change('OLD-1'))
  const { text, status } = await owner.call('PUT', `admin/bookings/${id}/invoices`, school)
  check('an imported booking gets no invoice after a change', status >= 400 && !(await owner.ok('GET', `admin/bookings/${id}/invoices`)).can_request, text)
  await scene.expectPrinted('nor do its ticket and receipt show tax', `admin/counter/orders/${id}/tickets.pdf`, ['Rider OLD-1', 'Paid in cash'], ['VAT'])
  const { number: account } = await owner.ok('POST', 'admin/billing-accounts', { buyer: school, credit_limit: 100_000, days_to_pay: 14 })
  await owner.ok('POST', `admin/counter/orders/${(await change('OLD-2')).order_id}/charge`, { account })
  return account
}

async function checkImportedOnAccount({ check, owner, documents }, account) {
  const [{ number }] = (await owner.ok('POST', 'admin/billing-invoices', { account })).invoices
  const { text: xml } = await owner.call('GET', `admin/billing-invoices/${number}?format=xml`)
  documents.set(`the change of an imported booking ${number}`, xml)
  const found = [...subtotalsOf(xml).sort(), ...ublValues(xml, 'PayableAmount')].join(', ')
  check('its change is on a monthly invoice with only the added price and tax', found === 'S 19.0 20.84 3.96, S 7.0 -9.30 -0.65, 14.85', found)
}

async function checkDraft({ check, owner }) {
  const terms = `admin/catalog/drafts/${(await owner.ok('POST', 'admin/catalog/drafts', { name: 'Tax' })).id}/invoice-terms`
  const stored = await owner.ok('GET', terms)
  const changed = { ...stored, seller: { ...stored.seller, bank: 'Sparkasse' } }
  const saved = await owner.ok('PUT', terms, changed, undefined, { 'if-match': stored.etag })
  const expected = [changed.seller, taxSettings['tax-rates'], taxSettings['station-countries'], taxSettings['border-crossings']]
  check('a draft keeps them too', saved.seller.bic === 'COBADEFFXXX' && isDeepStrictEqual([saved.seller, saved.tax, saved.country, saved.crossing], expected), JSON.stringify(saved))
}

async function checkRules({ check, documents }) {
  const [, sample] = [...documents].at(-1)
  const falsified = sample.replace(/(TaxInclusiveAmount currencyID="EUR">)/, '$11')
  const [ofFalsified, ...reports] = await brokenRules([falsified, ...documents.values()])
  check('EN 16931 rejects a falsified total', ofFalsified.some((rule) => rule.startsWith('[BR-CO-15]')), ofFalsified.join('\n'))
  ;[...documents.keys()].forEach((name, index) => check(`EN 16931 accepts ${name}`, reports[index].length === 0, reports[index].join('\n')))
}

export async function drill(check) {
  const scene = new Scene(check)
  try {
    await scene.open()
    const untaxed = await scene.sell('S0', 'S2')
    await checkSettings(scene)
    await checkDraft(scene)
    await scene.invoice(untaxed)
    await scene.refund(untaxed)
    await scene.expectDocuments('a sale from before there were rates stays without tax', untaxed, ['invoice: O 23.80 0.00', 'credit_note: O 21.42 0.00'])
    await checkDomesticSales(scene)
    await checkBorderSales(scene)
    await checkRoutePasses(scene)
    await checkTestSale(scene)
    const importedAccount = await changeImportedBookings(scene)
    const delayed = await scene.sell('S2', 'S3')
    await checkChangeOfRates(scene)
    await checkCompensation(scene, delayed)
    await checkMonthlyInvoices(scene)
    await checkImportedOnAccount(scene, importedAccount)
    await checkRewording(scene)
  } finally {
    await scene.close()
  }
  await checkRules(scene)
}
