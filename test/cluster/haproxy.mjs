// HAProxy in front of the local stack's nodes, with the configuration of deploy/haproxy.
import { fileURLToPath } from 'node:url'

const configuration = fileURLToPath(new URL('../../deploy/haproxy/haproxy.cfg', import.meta.url))

export function startHaproxy({ processes, nodes, balancerPort, nextPort }) {
  const env = { CHEPIAO_BIND_HTTP: `127.0.0.1:${balancerPort}`, CHEPIAO_BIND_STATS: `127.0.0.1:${nextPort()}` }
  nodes.forEach(({ port }, i) => Object.assign(env, { [`CHEPIAO_NODE${i + 1}`]: '127.0.0.1', [`CHEPIAO_NODE${i + 1}_HTTP`]: port }))
  // -dR: a port that is in use must be an error, and not be shared.
  processes.start('haproxy', 'haproxy', ['-db', '-dR', '-f', configuration], { env })
}
