// An HTTP connection for one request at a time. Node's own client would take as much CPU as the server that it measures.
import net from 'node:net'

export class Connection {
  #socket
  #port
  #pending

  /** @param {number} port */
  constructor(port) {
    this.#port = port
  }

  /** @returns {Promise<{ status: number, body: Buffer }>} Rejects if the connection breaks. */
  send(method, path, headers, body = '') {
    if (!this.#socket?.writable) this.#connect()
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join('')
    this.#socket.write(`${method} ${path} HTTP/1.1\r\nhost: shop\r\n${lines}content-length: ${Buffer.byteLength(body)}\r\n\r\n${body}`)
    return new Promise((resolve, reject) => (this.#pending = { resolve, reject }))
  }

  #connect() {
    let input = Buffer.alloc(0)
    this.#socket = net.connect({ port: this.#port, host: '127.0.0.1', noDelay: true })
      .on('error', (error) => this.#pending.reject(error))
      .on('end', () => this.#pending.reject(new Error('the server closed the connection')))
      .on('data', (bytes) => {
        input = input.length === 0 ? bytes : Buffer.concat([input, bytes])
        const bodyAt = input.indexOf('\r\n\r\n') + 4
        if (bodyAt < 4) return
        const head = input.toString('latin1', 0, bodyAt)
        if (input.length < bodyAt + Number(/content-length: (\d+)/i.exec(head)?.[1] ?? 0)) return
        this.#pending.resolve({ status: Number(head.slice(9, 12)), body: input.subarray(bodyAt) })
        input = Buffer.alloc(0)
      })
  }
}
