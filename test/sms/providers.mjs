// Emulators of Aliyun's and Twilio's SMS APIs, and the providers' own SDKs, which are installed on first use.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { until } from '../cluster/wait.mjs'

const path = (relative) => fileURLToPath(new URL(relative, import.meta.url))
const require = createRequire(import.meta.url)

// The secrets and the signature have characters that URL encoders treat differently.
const aliyun = { access_key_id: 'LTAI-drill', access_key_secret: 'aliyun+secret/1', sign_name: "山间 *铁路~(1)!'", code_template: 'SMS_1', booking_template: 'SMS_2', journey_template: 'SMS_3' }
const twilio = { account_sid: `AC${'a1'.repeat(16)}`, auth_token: 'twilio-token-1', from: '+15005550006' }
export const internationalTemplates = { international_code_template: 'SMS_11', international_booking_template: 'SMS_12', international_journey_template: 'SMS_13' }
// By a template's last character.
const variablesOf = { 1: 'code', 2: 'link,news,reference', 3: 'journey,link,news,reference', W: 'journey,news' }

export const smsSecrets = [aliyun.access_key_secret, twilio.auth_token]

export class SmsProviders {
  /** Every request: {method, url, headers, fields, to}. */
  requests = []
  /** What was accepted: {to, text} from Twilio, {to, template, variables} from Aliyun. */
  sent = []
  /** By number: a function of the request that may give [status, body] in place of the usual reply. */
  faults = new Map()

  async start() {
    execFileSync('bash', [path('../../tools/npm-install.sh'), path('.')], { stdio: 'inherit' })
    this.server = createServer(async (request, response) => {
      let body = ''
      for await (const part of request) body += part
      const fields = Object.fromEntries(new URLSearchParams(body))
      const to = fields.To ?? `${/^1\d{10}$/.test(fields.PhoneNumbers) ? '+86' : '+'}${fields.PhoneNumbers}`
      const call = { method: request.method, url: request.url, headers: request.headers, fields, to }
      this.requests.push(call)
      const [status, reply] = this.faults.get(to)?.(call) ?? (request.url === '/' ? this.#asAliyun(call) : this.#asTwilio(call))
      response.writeHead(status, { 'content-type': 'application/json', connection: 'close' }).end(typeof reply === 'string' ? reply : JSON.stringify(reply))
    })
    await once(this.server.listen(0, '127.0.0.1'), 'listening')
    this.address = `http://127.0.0.1:${this.server.address().port}`
    return this
  }

  stop() {
    this.server.close()
  }

  /** The values of the console's SMS section. */
  settings(provider) {
    return { provider, ...(provider === 'aliyun' ? aliyun : twilio), address: this.address }
  }

  to = (number) => this.sent.filter(({ to }) => to === number)

  /** Waits for the number's n-th message, counted from 1. */
  async message(number, n) {
    await until(`text message ${n} to ${number}`, () => this.to(number).length >= n)
    return this.to(number)[n - 1]
  }

  aliyunSignature(signed) {
    const fields = { ...signed }
    delete fields.Signature
    return require('@alicloud/openapi-util').default.getRPCSignature(fields, 'POST', aliyun.access_key_secret)
  }

  /** The request of Twilio's SDK for this message, with the host that it meant. It goes to this emulator. */
  async twilioRequest(message) {
    const sdk = require('twilio')
    const transport = new sdk.RequestClient()
    let origin
    const request = (options) => {
      const url = new URL(options.uri)
      origin = url.origin
      return transport.request({ ...options, uri: this.address + url.pathname })
    }
    await sdk(twilio.account_sid, twilio.auth_token, { httpClient: { request } }).messages.create(message)
    this.sent.pop()
    return { ...this.requests.pop(), origin }
  }

  #asAliyun({ fields, to }) {
    if (fields.Signature !== this.aliyunSignature(fields)) return [400, { Code: 'SignatureDoesNotMatch', Message: 'Specified signature is not matched with our calculation.' }]
    const refuse = (Code) => [200, { Code, Message: 'refused' }]
    if (fields.Action !== 'SendSms' || fields.Version !== '2017-05-25') return [404, { Code: 'InvalidAction.NotFound' }]
    if (fields.SignName !== aliyun.sign_name) return refuse('isv.SMS_SIGNATURE_ILLEGAL')
    const variables = JSON.parse(fields.TemplateParam)
    if (Object.keys(variables).sort().join() !== variablesOf[fields.TemplateCode.at(-1)]) return refuse('isv.TEMPLATE_MISSING_PARAMETERS')
    if (Object.values(variables).some((each) => each.length > 35)) return refuse('isv.PARAM_LENGTH_LIMIT')
    if (Object.values(variables).some((each) => each.includes('://'))) return refuse('isv.PARAM_NOT_SUPPORT_URL')
    if (/1[3-9]\d{9}/.test(variables.news ?? '')) return refuse('isv.SMS_CONTENT_ILLEGAL')
    this.sent.push({ to, template: fields.TemplateCode, variables })
    return [200, { Code: 'OK', Message: 'OK', BizId: `${this.sent.length}^0` }]
  }

  #asTwilio({ headers, fields, to }) {
    if (headers.authorization !== `Basic ${btoa(`${twilio.account_sid}:${twilio.auth_token}`)}`) return [401, { code: 20003, message: 'Authenticate', status: 401 }]
    this.sent.push({ to, text: fields.Body })
    return [201, { sid: `SM${String(this.sent.length).padStart(32, '0')}`, status: 'queued', error_code: null }]
  }
}
