// A client of the 12306 wire as its well-known ones behave: written from how they ask and what they read, with cookies by
// path, over TLS. Answers are read with their very expressions, so that a blank too many fails here, too.
import https from 'node:https'
import { readFileSync } from 'node:fs'

export class WireClient {
  // `style`: 'form', or 'query' for clients that send their fields behind the question mark.
  constructor(port, certificate, { style = 'form', agent = 'Mozilla/5.0 Chrome/94', host = 'kyfw.12306.cn' } = {}) {
    Object.assign(this, { port, style, agent, host })
    this.certificate = readFileSync(certificate)
    this.cookies = [] // {name, value, path}
  }

  cookiesFor(path) {
    return this.cookies.filter((c) => path === c.path || path.startsWith(c.path === '/' ? '/' : `${c.path}/`))
  }

  keep(line) {
    const [pair, ...attributes] = line.split('; ')
    const [name, value] = [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]
    const path = attributes.find((a) => a.startsWith('Path='))?.slice(5) ?? '/'
    this.cookies = this.cookies.filter((c) => c.name !== name || c.path !== path)
    this.cookies.push({ name, value, path })
  }

  cookie(name) {
    return this.cookies.find((c) => c.name === name)?.value
  }

  // {status, type, text, json}
  async call(method, path, fields, { raw } = {}) {
    const form = raw ?? (fields ? new URLSearchParams(fields).toString() : '')
    const inQuery = raw === undefined && (method === 'GET' || this.style === 'query')
    const target = inQuery && form ? `${path}?${form}` : path
    const cookies = this.cookiesFor(path).map((c) => `${c.name}=${c.value}`).join('; ')
    return new Promise((resolve, reject) => {
      const request = https.request({
        host: '127.0.0.1', port: this.port, servername: this.host, ca: this.certificate, method, path: target, agent: this.connections,
        headers: {
          host: this.host, 'user-agent': this.agent,
          ...(cookies ? { cookie: cookies } : {}),
          ...(method === 'POST' ? { 'content-type': 'application/x-www-form-urlencoded', 'content-length': Buffer.byteLength(inQuery ? '' : form) } : {}),
        },
      })
      request.on('error', reject)
      request.on('response', (response) => {
        const parts = []
        response.on('data', (part) => parts.push(part))
        response.on('end', () => {
          for (const line of response.headers['set-cookie'] ?? []) this.keep(line)
          const text = Buffer.concat(parts).toString('utf8')
          const type = response.headers['content-type'] ?? ''
          resolve({ status: response.statusCode, type, text, headers: response.headers, json: type.startsWith('application/json') ? JSON.parse(text) : undefined })
        })
      })
      request.end(inQuery || method === 'GET' ? undefined : form)
    })
  }
  get(path, fields) {
    return this.call('GET', path, fields)
  }
  post(path, fields) {
    return this.call('POST', path, fields)
  }

  // The letter that the page names, and trains as lists of fields.
  async tickets(date, from, to) {
    const page = await this.get('/otn/leftTicket/init')
    const url = /var CLeftTicketUrl = '(.*)';/.exec(page.text)[1]
    const found = await this.get(`/otn/${url}`, {
      'leftTicketDTO.train_date': date, 'leftTicketDTO.from_station': from, 'leftTicketDTO.to_station': to, purpose_codes: 'ADULT',
    })
    return { ...found, rows: (found.json.data?.result ?? []).map((row) => row.split('|')) }
  }
}

// What clients read of the page between choosing and ordering.
export function readOrderPage(text) {
  const token = /var globalRepeatSubmitToken = '(.+?)'/.exec(text)?.[1]
  const form = JSON.parse((/var ticketInfoForPassengerForm=(\{.+\})?;/.exec(text)?.[1] ?? 'null').replaceAll("'", '"'))
  const request = JSON.parse((/var orderRequestDTO=(\{.+\})?;/.exec(text)?.[1] ?? 'null').replaceAll("'", '"'))
  const strict = /'leftTicketStr':'([^']+)'.*'train_location':'([^']+)'\}/.exec(text)
  return { token, form, request, strict }
}

export const ticketText = (seat, who, type = '1') =>
  [seat, '0', type, who.passenger_name, who.passenger_id_type_code, who.passenger_id_no, who.mobile_no, 'N', who.allEncStr].join(',')
