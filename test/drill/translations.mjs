// The operator's own texts in the passenger's language: a German family in the coach demo, and staff who translate.
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day } from './client.mjs'
import { CoachDemo } from './coach-demo.mjs'
import { notGerman } from './demo-translations.mjs'
import { decode } from './guest-mail.mjs'
import { Operator } from './operator.mjs'
import { pagesOf } from './pdf-text.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'translations: products, stops and pages are in the language of the passenger'

const textOf = (pdf) => pagesOf(pdf).flat().map(({ text }) => text.trim()).join(' ')
const unfolded = (calendar) => String(calendar).replaceAll('\r\n ', '')

class Company extends Operator {
  async must(method, path, body, token = this.token) {
    const response = await this.client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return /\.(pdf|ics)/.test(path) ? response.bytes : response.body
  }

  translate(language, source, text) {
    return this.call('PUT', `admin/translations/${language}`, { source, text })
  }

  async found(text) {
    return (await this.get(`stations?q=${encodeURIComponent(text)}`)).stations.map(({ code }) => code)
  }

  readsGerman(what, text, ...phrases) {
    this.same(`${what} is in German`, [notGerman(text), phrases.filter((each) => !text.includes(each))], [[], []])
  }
}

async function startDemo(demo) {
  await demo.server.start()
  demo.client = new Client(demo.server.port)
  demo.token = (await demo.must('POST', 'sessions', { username: 'staff', password: 'demo-password' }, null)).token
}

async function bookAsAFamily(demo) {
  const { journeys } = await demo.get(`journeys?from=${encodeURIComponent('Núremberg')}&to=Viena&changes=1&date=${day(9)}`)
  const legs = journeys[0].legs.map(({ departure_id, from, to }) => ({ departure_id, from: from.code, to: to.code, class: 'seat', product: 'saver' }))
  const passengers = [{ name: 'Anna Berg', extras: [{ code: 'bicycle' }] }, { name: 'Ben Berg', type: 'senior' }, { name: 'Clara Berg', type: 'child' }]
  const { token } = await demo.must('POST', 'guest-sessions', { email: 'anna@example.org', language: 'de' }, null)
  const order = `orders/${(await demo.must('POST', 'orders', { legs, passengers }, token)).order_id}`
  await demo.must('POST', `${order}/payments`, { method: 'sandbox' }, token)

  const folder = join(demo.server.data, 'demo-mail')
  const files = () => readdirSync(folder).filter((name) => name.endsWith('.eml'))
  await demo.becomes('the confirmation is sent', () => files().length, 1)
  const email = decode(readFileSync(join(folder, files()[0]), 'utf8').replaceAll('\r\n', '\n'))
  const attached = (type) => Object.entries(email.files).find(([name]) => name.endsWith(type))[1]
  const names = ['Larkline Coaches', 'Nürnberg', 'Wien', 'Sparpreis', 'Fahrrad', 'Ausweis mit Geburtsdatum']
  demo.readsGerman('the confirmation', `${email.subject}\n${email.text}`, ...names)
  demo.readsGerman('its HTML', email.html.replace(/<style[^]*?<\/style>|<[^>]*>/g, ' '), ...names)
  demo.readsGerman('the ticket', textOf(attached('.pdf')), ...names)
  demo.readsGerman('the calendar file', unfolded(attached('.ics')), 'Nürnberg', 'Wien')
  await demo.must('PUT', `${order}/invoice`, { name: 'Berg GmbH', country: 'DE', language: 'de' }, token)
  demo.readsGerman('the invoice', textOf(await demo.must('GET', `${order}/invoice.pdf`, undefined, token)), 'Nürnberg', 'Fahrrad')

  const { order_id } = await demo.must('POST', 'admin/counter/orders', { legs, passengers: passengers.slice(0, 1) })
  await demo.must('POST', `admin/orders/${order_id}/payments`, { method: 'counter' })
  const slip = await demo.must('GET', `admin/counter/orders/${order_id}/tickets.pdf?paper=roll&tendered=10000&lang=de`)
  demo.readsGerman("the counter's receipt", textOf(slip), 'Larkline Coaches', 'Nürnberg')
}

async function showDemo(check, folder) {
  const demo = new Company(check, folder, 'demo')
  demo.server = new CoachDemo(demo.server.data)
  await startDemo(demo)
  try {
    demo.same('the demo lacks no translation', (await demo.get('admin/translations/de')).missing, { de: 0, en: 0, fr: 0, es: 0, zh: 0 })
    demo.same('and has none to spare', (await demo.get('admin/translations/fr?limit=1000')).texts.filter(({ kind }) => kind === 'unused'), [])
    await bookAsAFamily(demo)
    await demo.translate('de', 'Saver', 'Frühbucher')
    await demo.stop()
    await startDemo(demo)
    demo.same("a restart keeps staff's translation", (await demo.get('texts/de')).translations.Saver, 'Frühbucher')
  } finally {
    await demo.stop()
  }
}

const network = (directions) => Object.entries({
  'network.toml': 'name = "Alpenbus"\ncurrency = "EUR"\nzone = "Europe/Berlin"\n',
  'stations.csv': `code,name,name_en,city,address,directions\nM,München ZOB,Munich coach station,München,Arnulfstraße 21,${directions}\nF,München Nord,,München,,\nG,Garmisch,,,,\n`,
  'services.csv': 'key,numbers,kind,days,mode\nB1,B1,bus,daily,bus\n',
  'stops.csv': 'key,sequence,station,arrive,depart,km\nB1,1,M,,08:00,0\nB1,2,F,08:20,08:20,10\nB1,3,G,09:35,,90\n',
})

async function translateStops(company) {
  const order = await company.buy(await company.leg('B1', 'M', 'G', day(2)))
  await company.must('PUT', 'admin/languages', { languages: ['de', 'es'] })
  const missing = async () => (await company.get('admin/translations/es?missing=true')).texts.map(({ source }) => source)
  company.same('directions need a translation, and names in Latin script none', await missing(), ['Hinter der Brücke'])
  const spanish = { 'Hinter der Brücke': 'Detrás del puente', 'Munich coach station': 'Estación central de autocares', München: 'Múnich ciudad', Alpenbus: 'Autocares Alpinos' }
  for (const [source, text] of Object.entries(spanish)) await company.must('PUT', 'admin/translations/es', { source, text })
  company.same('nothing is missing then', await missing(), [])
  const ticket = textOf(await company.must('GET', `orders/${order}/tickets.pdf?lang=es`))
  const phrases = ['Autocares Alpinos', 'Estación central de autocares', 'München ZOB', 'Arnulfstraße 21', 'Detrás del puente']
  company.same('a ticket sold earlier has them, and the name on the signs', phrases.filter((each) => !ticket.includes(each)), [])

  company.same('a stop is found by part of its translated name', await company.found('central de auto'), ['M'])
  company.same('and by that of its city', await company.found('munich ciu'), ['M', 'F'])
  company.same('a search takes the whole name', (await company.legs('estacion central de autocares', 'G', day(2))).map(({ from }) => from.code), ['M'])
  await company.translate('es', 'Garmisch', spanish['Munich coach station'])
  const ambiguous = await company.get(`journeys?from=estacion+central+de+autocares&to=F&date=${day(2)}`)
  company.same('unless two stops have it', [ambiguous.code, ambiguous.suggestions.map(({ code }) => code).sort()], ['ambiguous_station', ['G', 'M']])

  company.same('a timetable is imported', company.import('native', network('Am Kiosk')).code, 0)
  company.same('it keeps the translations', await company.found('central de auto'), ['G', 'M'])
  company.same('but its new directions need one', await missing(), ['Am Kiosk'])
  const old = async () => (await company.get('admin/translations/es?q=PUENTE')).texts.map(({ kind }) => kind)
  company.same('the old one is listed as unused', await old(), ['unused'])
  await company.translate('es', 'Hinter der Brücke', '')
  company.same('and can be deleted', await old(), [])
}

async function translateAPage(company) {
  const [source, text] = ['One bag is free.\n\n', 'Una maleta es gratis.\n\n'].map((line) => line.repeat(4000).trim())
  await company.must('PUT', 'admin/shop/pages/luggage', { title: { en: 'Luggage' }, text: { en: source } })
  await company.must('PUT', 'admin/translations/es', { source, text })
  const translation = async (query) => (await company.get(`shop/pages/luggage${query}`)).translation
  company.check('a long page comes with its translation', (await translation('?lang=es')) === text)
  company.same('in that language only', [await translation('?lang=fr'), await translation('')], [undefined, undefined])
  company.check('and does not weigh on other pages', (await company.call('GET', 'texts/es')).text.length < 1000)

  const refused = [['Luggage', 'Equi\npaje'], ['Luggage', ' '], ['Luggage', 'x'.repeat(1001)], [source, 'x'.repeat(100_001)], [source, 'a\0b'], ['Baggage', 'Equipaje']]
  const fields = []
  for (const each of refused) fields.push((await company.translate('es', ...each)).body?.field)
  company.same('bad translations are refused', fields, ['text', 'text', 'text', 'text', 'text', 'source'])
}

export async function drill(check) {
  const folder = newFolder('translations')
  await showDemo(check, folder)
  const company = new Company(check, folder, 'data')
  const imported = company.import('native', network('Hinter der Brücke'))
  check('a line is imported', imported.code === 0, imported.said)
  await company.start()
  try {
    await translateStops(company)
    await translateAPage(company)
  } finally {
    await company.stop()
  }
  removeFolder(folder)
}
