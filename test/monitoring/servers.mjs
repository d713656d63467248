// A leader and a follower that report every metric. CHEPIAO_TEST_POSTGRES names their database server.
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'
import { statusOf, until } from '../cluster/wait.mjs'
import { Client, day, departureOn, order } from '../drill/client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from '../drill/server.mjs'

export const scrape = async (server) => (await fetch(`http://127.0.0.1:${server.port}/metrics`)).text()

function createDatabase() {
  const url = new URL(process.env.CHEPIAO_TEST_POSTGRES)
  const name = `monitoring_${randomBytes(6).toString('hex')}`
  execFileSync(join(POSTGRES_BIN, 'psql'), ['-Xq', url.href, '-c', `CREATE DATABASE ${name}`])
  url.pathname = name
  return url.href
}

// Labels appear only with a first sample.
async function causeSamples(leader, follower) {
  const client = new Client(follower.port)
  try {
    const token = await client.signIn('buyer')
    const departure = await departureOn(client, 'S0', 'S4', day(2))
    const held = await client.hold(token, order(departure.id, 'S0', 'S4', 1))
    if (held.status !== 201) throw new Error(`order: ${held.text}`)
    await client.call('POST', '/api/query_av', { body: { username: 'nobody', api_key: 'unknown', requestId: 'reference', timestamp: 1, sign: '0' } })
    await client.call('GET', '/leaderz')
  } finally {
    client.close()
  }
  await until('the sizes', async () => (await scrape(leader)).includes('chepiao_table_size_bytes{'))
  await until('the first backup', async () => (await scrape(leader)).includes('chepiao_job_last_run_timestamp_seconds{name="backup"}'))
}

/** Calls `use({leader, follower, folder, orderSpans})` and stops the nodes afterwards. Those spans are of an order at the follower. */
export async function withServers(use) {
  const folder = newFolder('monitoring')
  const spans = []
  const receiver = createServer(async (request, response) => {
    const body = Buffer.concat(await request.toArray().catch(() => []))
    if (request.url === '/v1/traces' && request.complete) spans.push(...JSON.parse(body).resourceSpans[0].scopeSpans[0].spans)
    response.end()
  })
  const nodes = []
  try {
    await once(receiver.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${receiver.address().port}/`
    const database = createDatabase()
    importLine(folder, { seats: 100 })
    const migrated = run('migrate', '--data', join(folder, 'data'), '--to', database)
    if (migrated.code !== 0) throw new Error(`migrate: ${migrated.out}${migrated.err}`)
    writeFileSync(join(folder, 'webhooks.toml'), `[[endpoint]]\nname = "test"\nurl = "${url}"\nsecret = "whsec_${randomBytes(32).toString('base64')}"\n`)
    for (const name of ['leader', 'follower']) {
      const node = new Server(join(folder, name), '--database', database, '--key-file', join(folder, 'data/identity.key'), '--node', name,
        '--allow-no-standby', '--lease-seconds', '60', '--otlp', url, '--webhooks', join(folder, 'webhooks.toml'), '--backups', join(folder, 'backups'),
        '--mail-server', join(folder, 'mail'), '--mail-from', 'Test <test@example.org>')
      nodes.push(node)
      await node.start()
      await until(`the ${name}`, async () => (await statusOf(node.port, name === 'leader' ? '/leaderz' : '/readyz')) === 200)
    }
    const [leader, follower] = nodes
    await causeSamples(leader, follower)
    // Now, because a caller that blocks the event loop makes the exports time out.
    const ofOrder = () => spans.filter(({ name }) => name === 'POST /api/v1/orders')
    await until("the order's spans", () => ofOrder().length >= 2)
    return await use({ leader, follower, folder, orderSpans: ofOrder() })
  } finally {
    await Promise.all(nodes.map((node) => node.kill()))
    receiver.close()
    removeFolder(folder)
  }
}
