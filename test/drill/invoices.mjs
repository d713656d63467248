// Invoices say what was bought, and their XML meets the rules of EN 16931 that depend on the data.
import { travelDay, ublValues, withPricedLine } from './priced-line.mjs'

export const title = 'invoices: the right day and amounts, in XML that follows EN 16931'

const settings = (seller, permille = 70) => `[seller]\nname = "Rail GmbH"\n${seller}\n[[tax]]\nfrom = 2020-01-01\npermille = ${permille}\n`
const complete = 'country = "DE"\ntax_number = "DE111111111"'
const buyer = { name: 'Buyer SARL', tax_number: 'FR22222222222', country: 'FR', language: 'en' }

const element = (xml, name) => xml.match(`<cac:${name}>.*?</cac:${name}>`)?.[0] ?? ''
// The number and the scheme of a party's tax registration.
function taxScheme(xml, role) {
  const scheme = element(element(xml, `Accounting${role}Party`), 'PartyTaxScheme')
  return [...ublValues(scheme, 'CompanyID'), ...ublValues(scheme, 'ID')].join(' ')
}

async function invoiceXml(line, order, to = buyer) {
  await line.call('PUT', `${order}/invoice`, to)
  return (await line.call('GET', `${order}/invoice.xml`)).text
}

async function checkContent(check, line) {
  const order = await line.buy('adult')
  const xml = await invoiceXml(line, order)
  check('a passenger who boards after midnight is invoiced for that day', element(xml, 'Item').includes(travelDay), xml)
  check('BT-48: the buyer has its VAT identifier', taxScheme(xml, 'Customer') === 'FR22222222222 VAT', xml)
  const other = await invoiceXml(line, order, { name: 'Buyer Ltd', tax_number: 'ZZ123', country: 'UK' })
  check('BR-CO-09: a number without a country prefix is not one', other.includes('ZZ123') && taxScheme(other, 'Customer') === '', other)
  check('BR-CL-14: UK is written as GB', ublValues(other, 'IdentificationCode').join() === 'DE,GB', other)
  const refused = await line.call('PUT', `${order}/invoice`, { name: 'Buyer Ltd', country: 'ZZ' })
  check('BR-CL-14: an unknown country is refused', refused.status === 422 && refused.body.field === 'country', refused.text)

  const free = await line.buy('disabled')
  const freeXml = await invoiceXml(line, free)
  check('a free ticket is invoiced at zero', ublValues(freeXml, 'TaxInclusiveAmount')[0] === '0.00' && freeXml.includes(travelDay), freeXml)
  check('and can be printed', (await line.call('GET', `${free}/invoice.pdf`)).status === 200)

  await line.start(settings(`${complete}\naddress = "1\\u0007Road\\uFFFF"`, 0))
  const untaxed = await invoiceXml(line, await line.buy('adult'))
  check('BR-O-02: an invoice without VAT has no VAT identifiers', untaxed.includes('<Invoice') && !untaxed.includes('PartyTaxScheme'), untaxed)
  check('characters that XML forbids become spaces', ublValues(untaxed, 'StreetName')[0] === '1 Road ', untaxed)
}

async function checkThreeDecimals(check, line) {
  const xml = await invoiceXml(line, await line.buy('adult', 'adult', 'adult'))
  const [total, ...lines] = ublValues(xml, 'LineExtensionAmount')
  check('BR-DEC, BR-CO-10: KWD lines have two decimals and add up', total === '3.52' && lines.join() === '1.17,1.18,1.17', xml)
  const totals = [ublValues(xml, 'TaxAmount')[0], ublValues(xml, 'TaxInclusiveAmount')[0]]
  check('BR-CO-15: net and tax add up to the total', totals.join() === '0.25,3.77', xml)
  check('a note has the exact amounts', ublValues(xml, 'Note').at(-1)?.endsWith('KWD: net 3.519, tax 0.246, total 3.765') === true, xml)
}

async function checkIncompleteSettings(check, line) {
  const { output } = line.server
  check('the operator is told what invoices.toml lacks', /invoices\.toml: seller\.tax_number/.test(output) && /seller\.country/.test(output), output)
  const order = await line.buy('adult')
  const first = await line.call('PUT', `${order}/invoice`, buyer)
  check('invoices are issued all the same', first.status === 200, first.text)

  await line.start(settings(complete))
  check('complete settings cause no warning', !line.server.output.includes('invoices.toml'), line.server.output)
  const again = await line.call('PUT', `${order}/invoice`, buyer)
  check('a repeated request replaces the faulty invoice', again.body.invoices.map(({ kind }) => kind).join() === 'invoice,credit_note,invoice', again.text)
  check('only once', (await line.call('PUT', `${order}/invoice`, buyer)).text === again.text)
  const sellers = []
  for (const { number } of again.body.invoices) {
    sellers.push(taxScheme((await line.call('GET', `${order}/invoice.xml?number=${number}`)).text, 'Supplier'))
  }
  check('BR-S-02: the new documents name the seller, and the old one is unchanged', sellers.join() === ',DE111111111 VAT,DE111111111 VAT', sellers.join())
}

export async function drill(check) {
  await withPricedLine({ currency: 'EUR', invoicesToml: settings(complete) }, (line) => checkContent(check, line))
  await withPricedLine({ currency: 'KWD', price: 1_255, invoicesToml: settings(complete) }, (line) => checkThreeDecimals(check, line))
  await withPricedLine({ currency: 'EUR', invoicesToml: settings('country = "ZZ"') }, (line) => checkIncompleteSettings(check, line))
}
