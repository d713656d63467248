// The manual's recipe for automatic HTTPS, with the real Caddy against Pebble, a local certificate authority.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { reservePorts } from '../cluster/ports.mjs'
import { Processes } from '../cluster/processes.mjs'
import { until } from '../cluster/wait.mjs'
import { runCases } from '../dev/cases.mjs'
import { importLine, run, Server } from '../drill/server.mjs'
import { writeSelfSigned } from '../support/self_signed.mjs'

const processes = new Processes()
const root = processes.folder
const nextPort = await reservePorts()
const ports = { http: nextPort(), https: nextPort() }
const recipe = /```sh\n([^`]+)```/.exec(readFileSync(new URL('../../docs/console/go-live.md', import.meta.url), 'utf8'))[1]
const site = /^site=(.*)/.exec(recipe)[1]

async function send(client, { body, ...options }) {
  const request = client.request({ host: '127.0.0.1', agent: false, signal: AbortSignal.timeout(60_000), ...options })
  return (await once(request.end(body && JSON.stringify(body)), 'response'))[0]
}

// Pebble really validates the challenge, through a name server that gives every name the loopback address.
async function startAuthority() {
  const [dns, acme, management] = [nextPort(), nextPort(), nextPort()]
  const { certificate, key } = writeSelfSigned(root)
  const dnsManagement = nextPort()
  processes.start('dns', 'pebble-challtestsrv', [`-dns01=127.0.0.1:${dns}`, `-management=127.0.0.1:${dnsManagement}`, '-http01=', '-https01=', '-tlsalpn01=', '-defaultIPv6='])
  const pebble = { listenAddress: `127.0.0.1:${acme}`, managementListenAddress: `127.0.0.1:${management}`, certificate, privateKey: key, httpPort: ports.http, tlsPort: ports.https }
  writeFileSync(join(root, 'pebble.json'), JSON.stringify({ pebble }))
  processes.start('pebble', 'pebble', ['-config', 'pebble.json', '-dnsserver', `127.0.0.1:${dns}`], { env: { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' } })
  await until('the name server', () => send(http, { port: dnsManagement }).then(text))
  const ca = await until('Pebble', () => send(https, { port: management, path: '/roots/0', ca: readFileSync(certificate) }).then(text))
  return { directory: `https://127.0.0.1:${acme}/dir`, certificate, ca }
}

// Its edits, in a root of their own.
async function followRecipe() {
  for (const folder of ['etc/caddy', 'etc/chepiao']) mkdirSync(join(root, folder), { recursive: true })
  cpSync(new URL('../../deploy/caddy', import.meta.url), join(root, 'usr/share/chepiao/caddy'), { recursive: true })
  writeFileSync(join(root, 'etc/chepiao/serve.toml'), run('settings').out)
  const edits = recipe.replace(/^sudo (apt|systemctl) .*/gm, '').replaceAll('sudo ', '').replace(/ \/(?=etc|usr)/g, ` ${root}/`)
  await processes.output('bash', ['-eo', 'pipefail', '-c', edits])
}

// Only the authority and the ports differ from a real site's.
function startCaddy({ directory, certificate }, upstreamPort) {
  writeFileSync(join(root, 'Caddyfile'), `{
    admin off
    default_bind 127.0.0.1
    http_port ${ports.http}
    https_port ${ports.https}
    cert_issuer acme {
      dir ${directory}
      test_dir ${directory}
      trusted_roots ${certificate}
    }
  }
  ${readFileSync(join(root, 'etc/caddy/Caddyfile'), 'utf8').replace(':8080', `:${upstreamPort}`)}`)
  processes.start('caddy', 'caddy', ['run'], { env: { XDG_DATA_HOME: root, XDG_CONFIG_HOME: root } })
}

const server = new Server(join(root, 'data'), '--config', join(root, 'etc/chepiao/serve.toml'))
server.metricsFlags = [] // as the package has it
try {
  const authority = await startAuthority()
  await followRecipe()
  importLine(root, { seats: 100 })
  await server.start()
  startCaddy(authority, server.port)

  const headers = { host: site, 'content-type': 'application/json', 'idempotency-key': 'sign-up', 'x-forwarded-for': '203.0.113.9' }
  const visit = (path, body) => send(https, { port: ports.https, servername: site, ca: authority.ca, localAddress: '127.0.0.7', method: body ? 'POST' : 'GET', path, headers, body })
  async function call(path, body) {
    const response = await visit(`/api/v1${path}`, body)
    const answer = await text(response)
    assert(response.statusCode < 300, answer)
    return JSON.parse(answer)
  }
  await runCases({
    async 'the shop is served with a certificate of the authority'() {
      const page = await until('a certificate', () => visit('/'))
      assert.match(await text(page), /<html/)
      assert.match(page.headers['strict-transport-security'], /max-age/)
    },
    async 'HTTP redirects to HTTPS'() {
      const response = await send(http, { port: ports.http, path: '/trips', headers })
      assert.equal(response.resume().headers.location, `https://${site}/trips`)
    },
    async 'metrics stay private'() {
      for (const path of ['/metrics', '/%6detrics', '//metrics']) assert.equal((await visit(path)).resume().statusCode, 404)
    },
    async 'the server sees the client\'s address, not the proxy\'s or a forged one'() {
      const account = { username: 'greta', password: 'drill-password-1' }
      await call('/accounts', { ...account, email: 'greta@example.org' })
      headers.authorization = `Bearer ${(await call('/sessions', account)).token}`
      assert.equal((await call('/sessions')).sessions[0].address, '127.0.0.7')
    },
    async 'an event stream is not held back'() {
      const stream = await visit('/api/v1/trips/events')
      assert.match(stream.headers['content-type'], /event-stream/)
      await once(stream, 'data')
      stream.destroy()
    },
  })
  if (process.exitCode) processes.keepLogs()
} finally {
  if (server.process) await server.stop()
  await processes.close()
}
