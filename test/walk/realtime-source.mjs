// A GTFS Realtime feed that answers only when a step has a message, so that no run depends on the moment of a fetch.
import { once } from 'node:events'
import http from 'node:http'
import { feedMessage } from '../drill/realtime-feed.mjs'

// The program gives up on a fetch after 30 s. A message that was sent at that moment would be lost.
const longestWaitMs = 15_000

export class RealtimeSource {
  /** The response to the fetch that is waiting. */
  waiting = undefined

  async start() {
    const server = http.createServer((request, response) => {
      this.waiting = response
      const release = () => {
        if (this.waiting === response) this.waiting = undefined
      }
      const expiry = setTimeout(() => {
        release()
        response.destroy()
      }, longestWaitMs).unref()
      response.on('close', () => {
        clearTimeout(expiry)
        release()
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
