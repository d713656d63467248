// stripe-mock on a free port. It validates each request against Stripe's OpenAPI specification, and accepts any key
// of the form sk_test_LETTERS.
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import http from 'node:http'
import { fileURLToPath } from 'node:url'

function addressOf(child) {
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('exit', () => reject(new Error('stripe-mock ended')))
    child.stdout.on('data', (chunk) => {
      const found = String(chunk).match(/HTTP at address: (127\.0\.0\.1:\d+)/)
      if (found) resolve(`http://${found[1]}`)
    })
  })
}

// stripe-mock has no state and lists fixtures, so a proxy empties its lists and answers searches with `intents`.
// `calls` records each request.
export async function startStripeMock() {
  const program = process.env.STRIPE_MOCK ?? execFileSync('bash', [fileURLToPath(new URL('build-mock.sh', import.meta.url))], { encoding: 'utf8' }).trim()
  const child = spawn(program, ['-http-addr', '127.0.0.1:0'], { stdio: ['ignore', 'pipe', 'inherit'] })
  process.on('exit', () => child.kill())
  const mock = await addressOf(child)
  const calls = []
  const intents = []
  const proxy = http.createServer(async (request, response) => {
    let form = ''
    for await (const part of request) form += part
    const { authorization, 'content-type': type } = request.headers
    const reply = await fetch(mock + request.url, {
      method: request.method, headers: { authorization, ...(type && { 'content-type': type }) }, body: request.method === 'POST' ? form : undefined,
    })
    const body = await reply.json()
    const route = `${request.method} ${request.url.split('?')[0].replace(/cs_\w+/, '{id}')}`
    if (body.data) body.data = body.object === 'search_result' ? intents : []
    calls.push({ route, form: new URLSearchParams(form), status: reply.status, body })
    response.writeHead(reply.status, { 'content-type': 'application/json' }).end(JSON.stringify(body))
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  return {
    address: `http://127.0.0.1:${proxy.address().port}`, calls, intents,
    stop() {
      proxy.close()
      proxy.closeAllConnections()
      child.kill()
    },
  }
}
