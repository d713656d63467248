// A small branded railway with a mail server and a realtime feed, and buyers who know their bookings only from emails.
import { randomUUID } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { day } from './client.mjs'
import { Inbox } from './guest-mail.mjs'
import { saveFiles } from './imported.mjs'
import { Operator } from './operator.mjs'
import { RealtimeFeed } from './realtime-feed.mjs'

// K9 and K29 have one seat.
export const trains = {
  K1: ['HAR', '07:00', 'MIL', '09:05'], K3: ['HAR', '11:00', 'MIL', '13:05'], K9: ['HAR', '21:00', 'MIL', '23:05'],
  K11: ['MIL', '09:35', 'PEA', '10:20'], K13: ['MIL', '13:35', 'PEA', '14:20'], K20: ['PEA', '19:00', 'HAR', '22:00'],
  K29: ['PEA', '05:00', 'HAR', '08:00'],
}
export const color = '#7a1f5c'
export const logo = readFileSync(new URL('../../web/public/icons/icon_192.png', import.meta.url))

function network(runs) {
  const rows = (header, row) => [header, ...Object.entries(runs).map(row), ''].join('\n')
  return Object.entries({
    'network.toml': 'name = "Hill Railway"\ncurrency = "CNY"\nzone = "Asia/Shanghai"\n',
    'stations.csv': 'code,name,name_en\nHAR,海港,Harbour\nMIL,磨坊,Mill\nPEA,山顶,Peak\n',
    'formations.toml': 'extends = "built-in"\n[[coach]]\ntype = "CAB"\nblocks = [{ class = "second", letters = "A", rows = 1 }]\n[[formation]]\nname = "cab"\ncoaches = ["CAB"]\n',
    'services.csv': rows('key,numbers,kind,formation,days', ([key]) => `${key},${key},G,${key.endsWith('9') ? 'cab' : 'CR400AF'},daily`),
    'stops.csv': rows('key,sequence,station,arrive,depart,km', ([key, [from, leaves, to, arrives]]) => `${key},1,${from},,${leaves},0\n${key},2,${to},${arrives},,100`),
    'fares.csv': 'kind,from,to,class,amount\nG,HAR,MIL,second,30000\nG,HAR,MIL,first,48000\nG,MIL,PEA,second,9000\nG,PEA,HAR,second,39000\n',
    'passengers.csv': 'type,percent\nadult,100\nchild,50\n',
    'selling.toml': 'guest-checkout = "on"\n',
  })
}

// With SCREENSHOT_DIR, each email is saved there as a page.
function save(name, { html, files }) {
  const folder = process.env.SCREENSHOT_DIR
  if (!folder) return
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, `${name}.html`), html.replace(/cid:[^"]+/, `data:image/png;base64,${files['logo.png'].toString('base64')}`))
}

class Buyer {
  received = 0

  constructor(shop, name, token) {
    Object.assign(this, { shop, name, token, address: `${name}@example.org` })
    this.adult = { name: 'Ines <Vale>', document_type: 'passport', document_number: `A${++shop.sold}000000`, type: 'adult' }
    this.child = { ...this.adult, name: '小满', document_number: `C${shop.sold}000000`, type: 'child' }
  }

  call(method, path, body) {
    return this.shop.must(method, path, body, this.token)
  }

  pay(order) {
    return order.status === 'TICKETED' ? order : this.call('POST', `orders/${order.order_id}/payments`, { method: 'sandbox' })
  }

  // Returns the confirmation.
  async buy(legs, more) {
    await this.pay(await this.call('POST', 'orders', { legs, passengers: [this.adult], ...more }))
    return this.read()
  }

  // The next email. If it links to a booking, `booking` is what that link opens, and `call` acts on it.
  async read() {
    const email = await this.shop.inbox.email(this.address, ++this.received)
    save(`${this.name}-${this.received}-${this.shop.language}`, email)
    const url = new URL(/href="([^"]+)"/.exec(email.html)[1].replaceAll('&amp;', '&'))
    const id = email.token ? (await this.shop.must('POST', 'guest-orders', { token: email.token }, null)).orders[0].order_id : /^\/orders\/(\w+)$/.exec(url.pathname)?.[1]
    if (!id) return { ...email, url }
    const call = (method, path, body) => this.shop.must(method, `bookings/${id}${path}`, body, email.token ?? this.token)
    const booking = await call('GET', '')
    this.shop.check(`"${email.subject}" has the booking's reference and passenger`, email.subject.includes(booking.reference) && email.html.includes('Ines &lt;Vale&gt;'), email.text)
    return { ...email, url, booking, call }
  }
}

export class EmailShop extends Operator {
  static async open(check, folder, language) {
    const [inbox, feed] = [await new Inbox().start(), await new RealtimeFeed().start()]
    const shop = new EmailShop((what, ...rest) => check(`${language}: ${what}`, ...rest), folder, language, ...inbox.flags(), '--gtfs-rt-url', feed.url, '--gtfs-rt-seconds', '1')
    Object.assign(shop, { inbox, feed, language }).publish(trains)
    await shop.start()
    await shop.call('PATCH', 'admin/shop/appearance', { color, images: { logo: logo.toString('base64') } }, { 'if-match': (await shop.get('shop')).appearance.etag })
    return shop
  }

  // The folder of a timetable with these trains.
  feedOf(runs) {
    return saveFiles(this.folder, network(runs))
  }

  publish(runs) {
    const { code, said } = this.import('native', this.feedOf(runs))
    if (code !== 0) throw new Error(said)
  }

  async must(method, path, body, token = this.token) {
    const response = await this.client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
    if (response.status >= 300) throw new Error(`${method} ${path}: ${response.status} ${response.text}`)
    return response.body
  }

  // These trains, so many days from now, as legs of an order.
  route(days, ...numbers) {
    return Promise.all(numbers.map(async (number) => {
      const [from, , to] = trains[number]
      return { departure_id: (await this.leg(number, from, to, day(days))).departure_id, from, to, class: 'second' }
    }))
  }

  announce(leg, what, body = {}) {
    return this.must('POST', `admin/departures/${leg.departure_id}/${what}`, body)
  }

  walkIn(name) {
    return new Buyer(this, name, null)
  }

  async guest(name) {
    return new Buyer(this, name, (await this.must('POST', 'guest-sessions', { email: `${name}@example.org`, language: this.language }, null)).token)
  }

  async member(name) {
    const buyer = new Buyer(this, name, await this.client.signIn(name))
    await buyer.call('POST', 'email-confirmations', { token: (await buyer.read()).url.hash.slice(1) })
    await buyer.call('PATCH', 'me', { language: this.language })
    return buyer
  }

  // The one of two values that is in the shop's language.
  pick(en, zh) {
    return this.language === 'en' ? en : zh
  }

  says(what, email, ...phrases) {
    const missing = phrases.filter((each) => !email.text.includes(each))
    this.check(what, missing.length === 0, `no ${missing.join(' | ')} in\n${email.text}`)
  }
}
