// A shop without a mail server whose buyers have only a mobile number.
import { randomUUID } from 'node:crypto'
import { Clock, removeClockFiles } from '../compat/lib/clock.mjs'
import { SmsProviders } from '../sms/providers.mjs'
import { Client, traveller } from './client.mjs'
import { EmailShop, trains } from './email-shop.mjs'

export const site = 'https://tickets.example.org'
export const outcomeOf = ({ status, body }) => (status < 300 ? status : body?.code)

export class PhoneShop extends EmailShop {
  #numbers = 0
  #minutesAhead = 0
  logs = ''

  static async open(check, folder) {
    const shop = new PhoneShop(check, folder, 'phones', '--site', site)
    shop.sms = await new SmsProviders().start()
    shop.publish(trains)
    return shop.start()
  }

  async close() {
    this.sms.stop()
    await this.stop()
    removeClockFiles(this.server.process.pid)
  }

  // The limits are stored, so they must hold across this restart too.
  async passMinutes(minutes) {
    await this.server.stop()
    removeClockFiles(this.server.process.pid)
    this.logs += this.server.output
    this.#minutesAhead += minutes
    this.server.env = new Clock(Date.now() + this.#minutesAhead * 60_000).environment()
    await this.start()
  }

  newNumber() {
    return `+86138${String(++this.#numbers).padStart(8, '0')}`
  }

  connect(provider, more) {
    return this.must('PUT', 'admin/connections/sms', { values: { ...this.sms.settings(provider), ...more } })
  }

  as(token, method, path, body) {
    return this.client.call(method, `/api/v1/${path}`, { token, body, key: randomUUID() })
  }

  // Each number asks from its own network, unless one is given.
  async askCode(phone, network = `127.0.1.${Number(phone.slice(-2)) + 1}`) {
    const client = new Client(this.server.port, 1, network)
    return client.call('POST', '/api/v1/sms-codes', { body: { phone, language: 'en' } }).finally(() => client.close())
  }

  async code(phone) {
    const before = this.sms.to(phone).length
    const asked = await this.askCode(phone)
    if (asked.status !== 202) throw new Error(`no code for ${phone}: ${asked.text}`)
    const { text, variables } = await this.sms.message(phone, before + 1)
    return variables?.code ?? /\d{6}/.exec(text)[0]
  }

  signIn(phone, sms_code) {
    return this.as(null, 'POST', 'phone-sign-ins', { phone, sms_code, language: 'en' })
  }

  async phoneGuest(phone, language = 'en') {
    return (await this.must('POST', 'guest-sessions', { phone, language }, null)).token
  }

  holdFor(token, legs) {
    return this.must('POST', 'orders', { legs, passengers: [traveller(this.sold++)] }, token)
  }

  async buyFor(token, legs) {
    const held = await this.holdFor(token, legs)
    await this.must('POST', `orders/${held.order_id}/payments`, { method: 'sandbox' }, token)
    return held
  }

  async listed(status, { reference }) {
    return (await this.must('GET', `admin/letters?status=${status}`)).letters.find(({ booking_reference }) => booking_reference === reference)
  }
}
