// Tickets and invoices with ordinary names, the longest allowed ones, and names in other scripts.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day, departureOn, traveller } from './client.mjs'
import { glyphTexts, missingTexts, overlaps, pagesOf } from './pdf-text.mjs'
import { newFolder, removeFolder, run, Server, writeLine } from './server.mjs'

export const title = 'printing: tickets and invoices are whole, and nothing overlaps'

const filled = (start, length) => [...start.repeat(length)].slice(0, length - 1).join('') + 'Z'
const stations = [
  ['北京南', 'Beijing South'],
  ['上海虹桥', 'Shanghai Hongqiao'],
  ['Llanfairpwllgwyngyllgogerychwyrndrobwllllantysiliogogogoch', ''],
  [filled('长江经济带综合交通枢纽', 60), filled('Yangtze Interchange and Airport Terminal ', 190)],
  ['محطة مصر بالقاهرة', 'Cairo Ramses'],
  ['أسوان', 'Aswan'],
]
const longTrain = 'Express 4711 WESTERN MOUNTAIN MOONLIGHT'
const longOperator = filled('The Royal Mountain and Coastal Railway Company ', 120)
const seller = { name: filled('Seller Holdings ', 150), address: filled('12 Long Street, ', 180) }
const scripts = {
  Thai: 'วิภาวดี รัตนโกสินทร์',
  Devanagari: 'प्रियंका श्रीवास्तव',
  Arabic: 'عبد الرحمن علی\u200cرضا ئەكبەر ٹھاکر',
  Hebrew: 'אברהם בן שמואל',
  Bengali: 'অনিন্দিতা চক্রবর্তী',
  Tamil: 'கார்த்திக் சுப்பிரமணியன்',
}
const barcodeLeft = 409

function importLine(folder) {
  const feed = join(folder, 'feed')
  writeLine(feed, { seats: 100, stations: stations.length })
  const put = (name, rows) => writeFileSync(join(feed, name), rows.join('\n') + '\n')
  put('network.toml', [`name = "${longOperator}"`, 'currency = "CNY"', 'zone = "Asia/Shanghai"'])
  put('stations.csv', ['code,name,pinyin,initials,city,name_en', ...stations.map(([name, english], i) => `S${i},${name},,,,${english}`)])
  put('services.csv', ['key,numbers,kind,formation,days', 'A,G1,X,drill,daily', `B,${longTrain},X,drill,daily`])
  const leg = (key, from) => [`${key},1,S${from},,08:00:00,0`, `${key},2,S${from + 1},09:00:00,09:02:00,50`]
  put('stops.csv', ['key,sequence,station,arrive,depart,km', ...leg('A', 0), ...leg('B', 2), 'B,3,S4,10:00:00,10:02:00,100', 'B,4,S5,11:00:00,,150'])
  const done = run('import', 'native', feed, '--data', join(folder, 'data'))
  if (done.code !== 0) throw new Error(`import failed: ${done.out}${done.err}`)
  writeFileSync(join(folder, 'data', 'invoices.toml'), `[seller]\nname = "${seller.name}"\naddress = "${seller.address}"\n`)
}

class Buyer {
  travellers = 0

  constructor(client, token) {
    Object.assign(this, { client, token })
  }

  // A paid order from station `from` to the next one; returns its path.
  async buy(from, names) {
    const leg = { from: `S${from}`, to: `S${from + 1}`, class: 'second' }
    const { id } = await departureOn(this.client, leg.from, leg.to, day(3))
    const passengers = names.map((name) => ({ ...traveller(++this.travellers), name }))
    const held = await this.client.hold(this.token, { legs: [{ departure_id: id, ...leg }], passengers })
    if (held.status !== 201) throw new Error(`hold: ${held.text}`)
    await this.client.pay(this.token, held.body.order_id)
    return `/api/v1/orders/${held.body.order_id}`
  }

  // PRINTING_SAMPLES names a folder that keeps each PDF, for a look at it.
  async pdf(name, path) {
    const { status, bytes, text } = await this.client.call('GET', path, { token: this.token })
    if (status !== 200) throw new Error(`${path}: ${text}`)
    if (process.env.PRINTING_SAMPLES) {
      mkdirSync(process.env.PRINTING_SAMPLES, { recursive: true })
      writeFileSync(join(process.env.PRINTING_SAMPLES, `${name}.pdf`), bytes)
    }
    return bytes
  }

  async invoice(name, order, body) {
    const made = await this.client.call('PUT', `${order}/invoice`, { token: this.token, body })
    if (made.status !== 200) throw new Error(`invoice: ${made.text}`)
    return this.pdf(name, `${order}/invoice.pdf`)
  }
}

function checkPages(check, what, pdf, texts) {
  const pages = pagesOf(pdf)
  const missing = missingTexts(pdf, texts)
  const cut = glyphTexts(pdf).filter((text) => [...text].length > 6)
  check(`${what}: every text is whole`, !missing.length && !cut.length, [...missing, ...cut].join('\n'))
  const covered = pages.flatMap(overlaps)
  check(`${what}: nothing overlaps`, !covered.length, covered.join('\n'))
  const outside = pages.flat().filter((word) => word.left < 40 || word.right > 555 || word.bottom > 820)
  check(`${what}: all is within the margins`, !outside.length, JSON.stringify(outside))
  return pages
}

function checkTickets(check, what, pdf, texts) {
  const pages = checkPages(check, what, pdf, [...texts, longOperator])
  const crossing = pages.flat().filter((word) => word.top > 68 && word.right > barcodeLeft && !longOperator.includes(word.text))
  check(`${what}: only the operator's name is in the barcode's column`, !crossing.length, JSON.stringify(crossing))
  return pages
}

async function checkOrdinary(check, buyer) {
  const names = ['王小明', 'María Núñez', 'Li Hua']
  const order = await buyer.buy(0, names)
  for (const language of ['zh', 'en']) {
    const pdf = await buyer.pdf(`ordinary-${language}`, `${order}/tickets.pdf?lang=${language}`)
    const pages = checkTickets(check, `ordinary, ${language}`, pdf, [...names, ...stations[0], ...stations[1], day(3)])
    check(`ordinary, ${language}: three tickets share a page`, pages.length === 1)
  }
  checkPages(check, 'ordinary invoice', await buyer.invoice('invoice', order, { name: '示例科技有限公司' }), ['示例科技有限公司', 'G1 北京南 - 上海虹桥'])
}

async function checkLongest(check, buyer) {
  const names = [filled('WOLFGANG MAXIMILIAN ', 64), filled('W', 64), filled('阿卜杜热合曼·买买提', 64), 'ANA CRISTINA ALBUQUERQUE DOS SANTOS', 'Li Hua']
  const order = await buyer.buy(2, names)
  for (const language of ['zh', 'en']) {
    const pdf = await buyer.pdf(`longest-${language}`, `${order}/tickets.pdf?lang=${language}`)
    checkTickets(check, `longest, ${language}`, pdf, [...names, longTrain, stations[2][0], ...stations[3], day(3)])
  }
  const to = { name: filled('国际贸易进出口集团', 200), address: filled('Industriegebiet Nordwest ', 200), tax_number: filled('W9', 32) }
  const item = `${longTrain} ${stations[2][0]} - ${stations[3][0]}, ${day(3)}`
  checkPages(check, 'longest invoice', await buyer.invoice('invoice-longest', order, to), [...Object.values(to), ...Object.values(seller), item])
}

async function checkScripts(check, buyer) {
  for (const group of [Object.keys(scripts).slice(0, 3), Object.keys(scripts).slice(3)]) {
    const order = await buyer.buy(4, group.map((script) => [...`${scripts[script]} `.repeat(4)].slice(0, 64).join('')))
    const pdf = await buyer.pdf(group.join('-'), `${order}/tickets.pdf?lang=en`)
    checkTickets(check, group.join(', '), pdf, [stations[4][1], stations[5][1]])
    for (const script of group) {
      const glyphs = glyphTexts(pdf).filter((text) => new RegExp(`\\p{Script=${script}}`, 'u').test(text))
      check(`${script} is set in letters, not boxes`, new Set(glyphs).size > 3, glyphs.join(' '))
    }
    const invoice = await buyer.invoice(`invoice-${group[0]}`, order, { name: scripts[group[0]], address: `${scripts.Arabic} `.repeat(6) })
    const [words] = checkPages(check, `invoice, ${group[0]}`, invoice, [])
    const train = words.find((word) => word.text.includes('MOONLIGHT'))
    check('a date after Arabic station names keeps its order', words.some((word) => word.top >= train.top - 5 && word.text.includes(day(3))))
  }
}

export async function drill(check) {
  const folder = newFolder('printing')
  importLine(folder)
  const server = new Server(join(folder, 'data'))
  await server.start()
  const client = new Client(server.port)
  try {
    const buyer = new Buyer(client, await client.signIn('buyer'))
    for (const part of [checkOrdinary, checkLongest, checkScripts]) {
      await part(check, buyer).catch((error) => check(`${part.name} ran to its end`, false, error.message))
    }
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
