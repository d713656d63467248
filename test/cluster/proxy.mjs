// A TCP proxy that can partition the network. Like a real partition it closes nothing: bytes wait,
// and arrive when it heals, even if their sender has died meanwhile.
import { once } from 'node:events'
import { connect, createServer } from 'node:net'

export class Proxy {
  #held = { requests: undefined, responses: undefined }
  /** Called with the bytes that a client sends and its socket, before they are passed on. */
  onRequest = () => {}
  /** Likewise for the server's bytes. */
  onResponse = () => {}

  /** Resolves to a proxy on a free port, `port`, in front of the loopback port `target`. */
  static async open(target) {
    const proxy = new Proxy()
    const server = createServer({ allowHalfOpen: true, noDelay: true }, (client) => proxy.#accept(client, target))
    await once(server.listen(0, '127.0.0.1').unref(), 'listening')
    proxy.port = server.address().port
    return proxy
  }

  #pass(direction, action) {
    if (this.#held[direction]) this.#held[direction].push(action)
    else action()
  }

  #accept(client, target) {
    const server = connect({ port: target, host: '127.0.0.1', allowHalfOpen: true, noDelay: true })
    client.on('data', (bytes) => this.onRequest(bytes, client))
    server.on('data', (bytes) => this.onResponse(bytes))
    for (const [from, to, direction] of [[client, server, 'requests'], [server, client, 'responses']]) {
      from.unref()
      from.on('data', (bytes) => this.#pass(direction, () => to.writable && to.write(bytes)))
      from.on('end', () => this.#pass(direction, () => to.end()))
      from.on('error', () => this.#pass(direction, () => to.end()))
    }
  }

  /** Holds back both directions, or those named. */
  block(directions = ['requests', 'responses']) {
    for (const direction of directions) this.#held[direction] ??= []
  }

  heal() {
    const waiting = Object.values(this.#held).flatMap((actions) => actions ?? [])
    this.#held = { requests: undefined, responses: undefined }
    for (const action of waiting) action()
  }
}
