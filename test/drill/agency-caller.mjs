// An agency's own program: it signs by docs/agencies/api-and-signing.md, and nothing here is of the server's code.
import { createHash, createHmac } from 'node:crypto'
import { Client } from './client.mjs'

const seconds = () => Math.floor(Date.now() / 1000)
const mac = (secret, text) => createHmac('sha256', secret).update(text)

// Way C: the request as it is sent.
export function signedHeaders({ method = 'POST', target, body = '', key, secret, id, time = seconds() }) {
  const digest = createHash('sha256').update(body).digest('hex')
  const text = ['CP2-HMAC-SHA256', method, target, time, id, digest, ''].join('\n')
  return { 'x-cp-key': key, 'x-cp-timestamp': String(time), 'x-cp-nonce': id, 'x-cp-signature': `v1=${mac(secret, text).digest('base64')}` }
}

function canonical(value) {
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`
  if (value === null || typeof value !== 'object') return JSON.stringify(value)
  return `{${Object.keys(value).sort().map((name) => `${JSON.stringify(name)}:${canonical(value[name])}`).join()}}`
}

// Way B: the parameters.
export function sign(parameters, secret) {
  const said = Object.keys(parameters).filter((name) => name !== 'sign' && parameters[name] !== '' && parameters[name] !== null).sort()
  const text = said.map((name) => `${name}=${typeof parameters[name] === 'string' ? parameters[name] : canonical(parameters[name])}`).join('&')
  return mac(secret, `${text}&key=${secret}`).digest('hex').toUpperCase()
}

let made = 0
export const newId = () => `drill-${Date.now()}-${++made}`

export class Caller {
  // `key`: what the server told when it was made.
  constructor(port, username, key, callbackUrl) {
    Object.assign(this, { username, key, callbackUrl })
    this.client = new Client(port, 8)
  }

  // As it goes over the wire, to be sent once or again.
  drawUp(operation, parameters, id = newId(), secret = this.key.secret) {
    const target = `/api/${operation}`
    const given = { ...parameters, ...(operation === 'task_status' ? {} : { callbackUrl: this.callbackUrl }) }
    if (this.key.tier === 'raw') {
      const body = JSON.stringify(given)
      return { target, body, headers: signedHeaders({ target, body, key: this.key.api_key, secret, id }) }
    }
    const said = { ...given, username: this.username, api_key: this.key.api_key, requestId: id, sign_type: 'HMAC-SHA256', timestamp: seconds() }
    return { target, body: JSON.stringify({ ...said, sign: sign(said, secret) }), headers: {} }
  }

  async send({ target, body, headers }) {
    return (await this.client.call('POST', target, { body, headers })).body
  }

  ask(operation, parameters, id) {
    return this.send(this.drawUp(operation, parameters, id))
  }

  close() {
    this.client.close()
  }
}
