// A mock HTTP server. `respond({method, url, headers, text})` returns `{status, headers, json}`, or nothing to leave the request unanswered.
import { once } from 'node:events'
import http from 'node:http'

export class HttpMock {
  requests = []

  constructor(respond) {
    this.respond = respond
  }

  async start(port = 0, address = '127.0.0.1') {
    this.listener = http.createServer((request, response) => {
      let text = ''
      request.setEncoding('utf8').on('data', (part) => (text += part))
      request.on('end', async () => {
        const received = { method: request.method, url: request.url, headers: request.headers, text }
        this.requests.push(received)
        const reply = await this.respond(received)
        if (!reply) return
        response.writeHead(reply.status ?? 200, { 'content-type': 'application/json', ...reply.headers })
        response.end(reply.json && JSON.stringify(reply.json))
      })
    })
    await once(this.listener.listen(port, address).unref(), 'listening')
    this.origin = `http://${address}:${this.listener.address().port}`
    return this
  }
}
