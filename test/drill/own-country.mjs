// A coach company outside China: its country, its terms, and the load of its past days.
import { randomUUID } from 'node:crypto'
import { Clock, day as oneDay, removeClockFiles } from '../compat/lib/clock.mjs'
import { Inbox } from './guest-mail.mjs'
import { Operator } from './operator.mjs'
import { pagesOf } from './pdf-text.mjs'
import { newFolder, removeFolder, run } from './server.mjs'

export const title = 'own-country: defaults follow the operator’s country, orders record their terms, and past load stays'

const chinese = /\p{Script=Han}/u
const stopsOf = (key, hour) => `${key},1,R,,${hour}:00,0\n${key},2,S,${hour}:30,${hour}:30,40\n${key},3,T,${hour}:55,,70\n`
const files = {
  'network.toml': 'name = "Donaubus"\ncurrency = "EUR"\nzone = "Europe/Berlin"\n',
  'preset.toml': 'preset = "coach"\n',
  'stations.csv': 'code,name\nR,Regensburg\nS,Straubing\nT,Tann\n',
  'services.csv': 'key,numbers,kind,formation,days\nD1,D1,bus,bus49,daily\nD2,D2,bus,bus49,daily\n',
  'stops.csv': `key,sequence,station,arrive,depart,km\n${stopsOf('D1', 14)}${stopsOf('D2', 16)}`,
  'fares.csv': 'kind,from,to,class,amount\n,R,T,seat,1200\n',
  'products.toml': '[[product]]\ncode = "gift"\nkind = "gift_card"\nname_en = "Gift card"\namount = 2000\n',
}

class Company extends Operator {
  clock = new Clock('2027-05-03T08:00:00Z')

  date(days = 0) {
    return this.clock.timestamp(days * oneDay).slice(0, 10)
  }

  async open() {
    this.server.env = this.clock.environment()
    await this.start()
    this.token = await this.client.signIn('operator')
  }

  async close() {
    await this.stop()
    removeClockFiles(this.server.process.pid)
  }

  send(method, path, body, headers) {
    return this.call(method, path, body, { 'idempotency-key': randomUUID(), ...headers })
  }

  async must(method, path, body, headers) {
    const response = await this.send(method, path, body, headers)
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return response
  }

  async imports(changes, ...options) {
    const imported = this.import('native', Object.entries({ ...files, ...changes }), '--accept', 'all', ...options)
    if (imported.code !== 0) throw new Error(`import: ${imported.said}`)
  }

  set(values) {
    return this.must('PATCH', 'admin/catalog/settings', { values })
  }

  async home() {
    const { country, languages } = await this.get('settings')
    const { settings } = await this.get('admin/catalog/settings')
    return `${country} ${languages} seller ${settings.find(({ name }) => name === 'seller-country').value}`
  }

  async newOrder(more) {
    const { departure_id } = await this.leg('D1', 'R', 'T', this.date())
    return { legs: [{ departure_id, from: 'R', to: 'T', class: 'seat' }], passengers: [{ name: `Lena Huber-${'ABCDEFGHIJKLMNOP'[this.sold++]}` }], ...more }
  }

  async buyOnline() {
    const { order_id } = (await this.must('POST', 'orders', await this.newOrder())).body
    await this.must('POST', `orders/${order_id}/payments`, { method: 'sandbox' })
    return order_id
  }

  async sellAtCounter(contact) {
    const { order_id } = (await this.must('POST', 'admin/counter/orders', await this.newOrder(contact))).body
    await this.must('POST', `admin/orders/${order_id}/payments`, { method: 'counter' })
    return order_id
  }

  async missingSteps() {
    const { checklist } = await this.get('admin/connections')
    return checklist.filter(({ name, done }) => !done && ['tax', 'seller_address', 'terms', 'tax_distances'].includes(name)).map(({ name }) => name)
  }
}

const printed = ({ bytes }) => pagesOf(bytes).flat().map(({ text }) => text).join(' ')

async function phoneNumbers(company) {
  const sold = await company.sellAtCounter({ phone: '0160 9876543' })
  const { customer } = await company.get(`admin/orders/${sold}/timeline`)
  company.same('the counter takes a number as locals say it', (await company.get(`admin/customers/${customer.customer_id}`)).phone, '+491609876543')
  const stored = async (phone) => {
    const { body } = await company.send('PUT', 'me/phone', { phone })
    return body.phone ?? body.field
  }
  company.same('so does an account, also one that looks like a Chinese mobile number', await stored('151 23456789'), '+4915123456789')
  company.same('a foreign number keeps its country', await stored('0043 664 1234567'), '+436641234567')
  company.same('a landline without its area code is refused', await stored('8512345'), 'phone')
}

async function documents(company, inbox) {
  const { check } = company
  const sold = await company.sellAtCounter({ email: 'lena@example.org' })
  const email = await inbox.email('lena@example.org', 1)
  check('an email without a language is German', /Abfahrt/.test(email.text) && !chinese.test(email.subject + email.text + email.html), email.text)
  const order = await company.buyOnline()
  const partiesFor = async (buyer) => {
    await company.must('PUT', `orders/${order}/invoice`, { name: 'Realschule Tann', ...buyer })
    const { text } = await company.must('GET', `orders/${order}/invoice.xml`)
    return [...text.matchAll(/IdentificationCode>(\w+)</g)].map(([, code]) => code)
  }
  company.same('seller and buyer are in the operator’s country', await partiesFor({ address: 'Marktplatz 1, 84367 Tann' }), ['DE', 'DE'])
  company.same('unless the address ends with another', await partiesFor({ address: 'Kai 3, 4020 Linz, Österreich' }), ['DE', 'AT'])
  company.same('or the buyer gives one', await partiesFor({ country: 'ch' }), ['DE', 'CH'])
  company.same('which the list of invoices shows', (await company.get(`orders/${order}/invoice`)).invoices.at(-1).country, 'CH')
  check('the invoice is German', printed(await company.must('GET', `orders/${order}/invoice.pdf`)).includes('Rechnung'))

  const { departure_id: id } = await company.leg('D1', 'R', 'T', company.date())
  const days = `from=${company.date()}&until=${company.date()}`
  const { shift_id } = (await company.must('POST', 'admin/shifts', { opening_float: 0 })).body
  const pdfs = [`orders/${order}/invoice.pdf`, `orders/${order}/tickets.pdf`, `admin/counter/orders/${sold}/tickets.pdf`, `admin/shifts/${shift_id}/report.pdf`,
    `admin/departures/${id}/manifest?format=pdf`, `admin/reports/sales?${days}&format=pdf`]
  for (const path of pdfs) {
    const text = printed(await company.must('GET', path))
    check(`no Chinese in ${path.replace(/[\w-]{12,}\//, '')}`, text !== '' && !chinese.test(text), text)
  }
  for (const path of ['admin/order-export?format=csv', 'admin/customer-export?format=csv']) {
    const { text } = await company.must('GET', path)
    check(`no Chinese in ${path}`, text !== '' && !chinese.test(text), text)
  }
}

async function boardingPoint(company, inbox) {
  const { check } = company
  const stations = 'code,name,lat,lon,address,directions\nR,Regensburg,49.012,12.099,Bahnhofstraße 18,Bay <3>\nS,Straubing,,,,\nT,Tann,,,,\n'
  const map = 'https://www.openstreetmap.org/?mlat=49.01200&mlon=12.09900&zoom=17'
  const mapOf = async (code) => (await company.get(`stations?q=${code}`)).stations.find((each) => each.code === code).map_url
  await company.imports({ 'stations.csv': stations })
  company.same('a station with a position has a map', [await mapOf('R'), await mapOf('S')], [map, undefined])
  await company.sellAtCounter({ email: 'max@example.org' })
  const { text, html } = await inbox.email('max@example.org', 1)
  check('the confirmation leads to the stop', text.includes('Bahnhofstraße 18 · Bay <3>') && text.includes(`Karte: ${map}`), text)
  check('by a link, and loads nothing', html.includes(`<a href="${map.replaceAll('&', '&amp;')}">`) && html.includes('Bay &lt;3&gt;') && !/src="http/.test(html), html)
  const order = await company.buyOnline()
  const ticket = printed(await company.must('GET', `orders/${order}/tickets.pdf`))
  check('so does the ticket', ticket.includes('Bahnhofstraße 18') && ticket.replaceAll('&amp;', '&').includes(map), ticket)
  const calendar = (await company.must('GET', `orders/${order}/journey.ics`)).text.replaceAll('\r\n ', '')
  check('and the calendar event', calendar.includes('LOCATION:Regensburg\\, Bahnhofstraße 18 · Bay <3>\r\n') && calendar.includes(`URL:${map}\r\n`), calendar)
  await company.set({ country: 'CN' })
  company.same('in China the map is Amap', await mapOf('R'), 'https://uri.amap.com/marker?position=12.09900,49.01200&coordinate=wgs84')
  await company.set({ country: null })
}

async function countries(company) {
  await company.set({ name: 'Donaubus KG', 'seller-address': 'Kai 3, 4020 Linz, Austria' })
  company.same('the seller’s address goes before the time zone', await company.home(), 'AT de,en seller AT')
  await company.set({ 'seller-country': 'IE' })
  company.same('the seller’s country goes before the address', await company.home(), 'IE en seller IE')
  await company.set({ country: 'fr' })
  company.same('a chosen country goes before all', await company.home(), 'FR fr,en seller IE')
  await company.set({ 'seller-country': null })
  company.same('and is the default of the seller’s', await company.home(), 'FR fr,en seller FR')
  await company.imports({})
  company.same('an import without a country keeps it', (await company.get('settings')).country, 'FR')
  await company.imports({ 'network.toml': `${files['network.toml']}country = "cn"\n` }, '--discard-edits')
  company.same('network.toml sets it', await company.home(), 'CN zh,en seller CN')
  const refused = await company.send('PATCH', 'admin/catalog/settings', { values: { country: 'XQ' } })
  company.same('an unknown country is refused', [refused.status, refused.body.field], [422, 'country'])
  const wrongFile = company.import('native', Object.entries({ ...files, 'network.toml': `${files['network.toml']}country = "Germany"\n` }))
  company.check('also in a file', wrongFile.code !== 0 && wrongFile.said.includes('ISO 3166-1'), wrongFile.said)
}

async function receiptsInChina(company) {
  const document = async (order) => printed(await company.must('GET', `orders/${order}/invoice.pdf`)).replace(/\s/g, '')
  const invoiced = async (language) => {
    const order = await company.buyOnline()
    await company.must('PUT', `orders/${order}/invoice`, { name: 'Realschule Tann', language })
    return order
  }
  const elsewhere = await invoiced('zh')
  const before = await document(elsewhere)
  await company.set({ country: 'CN' })
  const [inChinese, inEnglish] = [await invoiced('zh'), await invoiced('en')]
  const notice = '本单据不是发票。如需发票，请联系销售方开具'
  const saysReceipt = (text, title) => text.includes(title) && text.includes(notice) && !text.replaceAll(notice, '').includes('发票')
  company.check('in China it is a receipt, which says where to get a 发票', saysReceipt(await document(inChinese), '收据Receipt'), await document(inChinese))
  company.check('also in English', /Receipt.*notaChinesetaxinvoice/.test(await document(inEnglish)), await document(inEnglish))
  company.check('and in its XML', (await company.must('GET', `orders/${inChinese}/invoice.xml`)).text.includes(notice))
  await company.must('PUT', `orders/${inChinese}/invoice`, { name: 'Gymnasium Tann', language: 'zh' })
  company.check('its credit note is no 发票 either', saysReceipt(await document(inChinese), '冲销凭证'), await document(inChinese))
  company.same('an issued invoice stays as it is', await document(elsewhere), before)
  await company.set({ country: null })
}

async function zoneWithoutCountry(check, folder) {
  for (const [currency, home] of [['GBP', 'GB en seller GB'], ['CNY', 'CN zh,en seller CN'], ['EUR', 'undefined en seller ZZ']]) {
    const company = new Company(check, folder, currency)
    const lastWeek = `daily ${company.date(-7)}..${company.date(currency === 'GBP' ? 0 : -1)}`
    await company.imports({
      'network.toml': `name = "Bus"\ncurrency = "${currency}"\nzone = "UTC"\n`,
      'services.csv': files['services.csv'].replaceAll('daily', lastWeek),
    })
    await company.open()
    try {
      company.same(`in UTC, ${currency} decides the country`, await company.home(), home)
      const { checklist } = await company.get('admin/connections')
      company.same('a timetable is on sale until its last day', checklist.find(({ name }) => name === 'timetable').done, currency === 'GBP')
    } finally {
      await company.close()
    }
  }
}

async function missingKilometres(company) {
  const warnings = async () => {
    const { settings } = await company.get('admin/catalog/settings')
    return [settings.find(({ name }) => name === 'tax-rates').services_lacking_km, (await company.missingSteps()).includes('tax_distances')]
  }
  const general = { from: '2020-01-01', permille: 190 }
  const withBranch = (start, end) => company.imports({
    'stations.csv': `${files['stations.csv']}U,Ulrichsberg\n`,
    'services.csv': `${files['services.csv']}D3,D3,bus,bus49,daily\n`,
    'stops.csv': `${files['stops.csv']}D3,1,T,,18:00,${start}\nD3,2,U,18:40,,${end}\n`,
  })
  await withBranch('', '')
  await company.set({ 'tax-rates': [general] })
  company.same('one rate needs no kilometres', await warnings(), [[], false])
  await company.set({ 'tax-rates': [general, { ...general, permille: 70, up_to_km: 50 }] })
  company.same('a rate for short rides names the service without them', await warnings(), [['D3'], true])
  await company.set({ 'tax-rates': [general], 'station-countries': [{ code: 'AT', stations: ['U'] }] })
  company.same('and so does a border', await warnings(), [['D3'], true])
  await withBranch(0, 35)
  company.same('until the timetable has them', await warnings(), [[], false])
}

async function terms(company) {
  const page = 'admin/shop/pages/terms'
  const precondition = async () => {
    const { etag } = await company.get('shop/pages/terms')
    return etag ? { 'if-match': etag } : {}
  }
  const publish = async (text, order = 0) => company.must('PUT', page, { title: { en: 'Terms' }, text: { en: text }, order }, await precondition())
  const accepted = async (order) => (await company.get(`admin/orders/${order}/timeline`)).entries[0].accepted_terms
  const orders = [await company.buyOnline()]
  await publish('No dogs.')
  orders.push(await company.buyOnline())
  await publish('No dogs.', 5)
  orders.push((await company.must('POST', 'card-orders', { product: 'gift' })).body.order_id)
  await publish('Dogs are welcome.')
  orders.push(await company.buyOnline(), await company.sellAtCounter())
  await company.set({ 'tax-rates': [{ from: '2020-01-01', permille: 0 }], 'seller-address': 'Am Hafen 2, 93055 Regensburg' })
  company.same('tax, an address and terms complete the checklist', await company.missingSteps(), [])
  await company.must('DELETE', page, undefined, await precondition())
  orders.push(await company.buyOnline())
  return async (when) => {
    company.same(`each order in the shop has the version of its time ${when}`, await Promise.all(orders.map(accepted)), [undefined, 1, 1, 2, undefined, undefined])
    const texts = await Promise.all([1, 2, 3].map((version) => company.get(`shop/terms/${version}`)))
    company.same('and the texts are kept', texts.map(({ text, code }) => text?.en ?? code), ['No dogs.', 'Dogs are welcome.', 'not_found'])
  }
}

async function pastLoad(company) {
  const week = `from=${company.date()}&until=${company.date(6)}`
  const { departure_id: unbooked } = await company.leg('D2', 'R', 'T', company.date(2))
  const queries = [week, `${week}&by=departure`, `${week}&train=D2`, `${week}&departure=${unbooked}`]
  const load = () => Promise.all(queries.map(async (query) => {
    const { totals, rows } = (await company.must('GET', `admin/reports/segment-load?${query}`)).body
    return { totals, rows }
  }))
  const later = async (days, whileStopped = () => {}) => {
    await company.close()
    await whileStopped()
    company.clock.advance(days * oneDay)
    await company.open()
  }
  await later(8)
  const before = await load()
  company.same('a week had 14 departures, of which one was booked', before.map(({ totals }) => totals.departures ?? totals.seats), [14, 14, 7, 49])

  const season = `daily ${company.date(3)}..${company.date(200)}`
  await company.imports({ 'services.csv': `key,numbers,kind,formation,days\nD1,D1,bus,bus45,daily\nD2,X2,bus,bus45,${season}\n` })
  company.same('they stay when the next season has other days, numbers and vehicles', await load(), before)
  const fourDays = `from=${company.date()}&until=${company.date(3)}`
  const upcoming = async () => (await company.get(`admin/reports/segment-load?${fourDays}`)).totals.departures
  company.same('days from today follow the new timetable', await upcoming(), 5)

  await later(5, async () => {
    await company.imports({ 'services.csv': 'key,numbers,kind,formation,days\nD1,D1,bus,bus49,daily\nD3,D3,bus,bus49,daily\n',
      'stops.csv': `key,sequence,station,arrive,depart,km\n${stopsOf('D1', 14)}${stopsOf('D3', 20)}` })
    company.check('the stores are rebuilt', run('rebuild', '--data', company.server.data).code === 0)
  })
  company.same('they stay after an import into the stopped server, and a rebuild', await load(), before)
  company.same('as do the days in between', await upcoming(), 5)
}

export async function drill(check) {
  const folder = newFolder('own-country')
  const inbox = await new Inbox().start()
  const company = new Company(check, folder, 'data', '--sandbox', 'staging', ...inbox.flags())
  await company.imports({})
  await company.open()
  try {
    company.same('the country is that of the time zone', await company.home(), 'DE de,en seller DE')
    company.same('the checklist asks for tax, an address and terms', await company.missingSteps(), ['tax', 'seller_address', 'terms'])
    await phoneNumbers(company)
    await documents(company, inbox)
    await boardingPoint(company, inbox)
    await receiptsInChina(company)
    await countries(company)
    const checkTerms = await terms(company)
    await checkTerms('at first')
    await pastLoad(company)
    await checkTerms('after a rebuild')
    await missingKilometres(company)
  } finally {
    await company.close()
  }
  await zoneWithoutCountry(check, folder)
  removeFolder(folder)
}
