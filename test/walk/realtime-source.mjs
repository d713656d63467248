// A GTFS Realtime feed that answers only when a step has a message, so that no run depends on the moment of a fetch.
import { once } from 'node:events'
import http from 'node:http'
import { feedMessage } from '../drill/realtime-feed.mjs'

export class RealtimeSource {
  /** The response to the fetch that is waiting. */
  waiting = undefined

  async start() {
    const server = http.createServer((request, response) => {
      this.waiting = response
      response.on('close', () => {
        if (this.waiting === response) this.waiting = undefined
      })
    })
    server.on('connection', (socket) => socket.unref())
    await once(server.listen(0, '127.0.0.1').unref(), 'listening')
    return `http://127.0.0.1:${server.address().port}/feed`
  }

  /** Requires a waiting fetch. The next one comes when the message has been applied. */
  send(entities) {
    this.waiting.end(feedMessage({}, entities))
    this.waiting = undefined
  }
}
