// A local stand-in for the outside hosts in example settings, so that no test contacts a real one.
import { once } from 'node:events'
import { createServer } from 'node:http'

export async function startStub() {
  const server = createServer((request, response) => response.writeHead(503).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    address: `127.0.0.1:${server.address().port}`,
    close() {
      server.close()
      server.closeAllConnections()
    },
  }
}

// A payment provider's host is a default in the program, so it is overridden, not replaced.
const hostKeys = { alipay: 'gateway', wechat_pay: 'address', stripe: 'address', roles: null }

export function withLocalHosts(toml, address) {
  return toml
    .replace(/(?<=:\/\/)[^/"]+/g, address)
    .replace(/^\[(.*?)\].*$/gm, (line, name) => {
      if (!(name in hostKeys)) throw new Error(`[${name}] may contact an outside host; add it to hostKeys`)
      return hostKeys[name] ? `${line}\n${hostKeys[name]} = "http://${address}"` : line
    })
    .concat('\n')
}
