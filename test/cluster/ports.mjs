// Free loopback ports that stay free while their process is down.
import { randomInt } from 'node:crypto'
import { createServer } from 'node:net'

// Below the ephemeral range, so that no outgoing connection takes the port of a killed process.
const FIRST_PORT = 20_000
const BLOCK_SIZE = 50
const BLOCKS = 240

function listen(port) {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.on('error', () => resolve(undefined)).listen(port, '127.0.0.1', () => resolve(server.unref()))
  })
}

/** Returns a function that hands out the ports of a block. Its first port stays bound, as a lock against other stacks. */
export async function reservePorts() {
  for (let attempt = 0; attempt < BLOCKS; ++attempt) {
    const first = FIRST_PORT + randomInt(BLOCKS) * BLOCK_SIZE
    if (!(await listen(first))) continue
    const free = []
    for (let port = first + 1; port < first + BLOCK_SIZE; ++port) {
      const server = await listen(port)
      if (server) await new Promise((resolve) => server.close(resolve)).then(() => free.push(port))
    }
    return () => {
      if (free.length === 0) throw new Error(`the ports after ${first} are used up`)
      return free.shift()
    }
  }
  throw new Error('there is no free block of ports')
}
