// The smallest cluster: nodes on a temporary PostgreSQL server without a standby.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { newFolder, removeFolder, run, Server } from '../drill/server.mjs'

const withPostgres = fileURLToPath(new URL('../../tools/with-postgres.sh', import.meta.url))

export async function startTrialCluster() {
  // The server lasts until this process closes the pipe.
  const postgres = spawn('bash', [withPostgres, 'sh', '-c', 'echo "$CHEPIAO_TEST_POSTGRES"; cat'], { stdio: ['pipe', 'pipe', 'inherit'] })
  const ended = once(postgres, 'exit')
  const url = String((await Promise.race([once(postgres.stdout, 'data'), ended]))[0]).trim()
  const folder = newFolder('trial-cluster')
  const nodes = []
  return {
    url,
    folder,
    sql: (text) => execFileSync('psql', ['-XAtq', url, '-c', text], { encoding: 'utf8', timeout: 60_000 }).trim(),
    status: () => JSON.parse(run('cluster', 'status', '--database', url, '--json').out),
    // The lease is long, so that a busy machine causes no takeover.
    node(name, keyFile, ...flags) {
      nodes.push(new Server(join(folder, name), '--database', url, '--key-file', keyFile, '--node', name, '--lease-seconds', '600', ...flags))
      return nodes.at(-1)
    },
    async stop() {
      await Promise.all(nodes.map((node) => node.process && node.kill()))
      postgres.stdin.end()
      await ended
      removeFolder(folder)
    },
  }
}
