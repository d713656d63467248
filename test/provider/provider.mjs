// A real OpenID provider on a port of its own, and a browser that signs in there. Says
// {"issuer":...,"browser":...} when it is ready.
//   GET BROWSER/?user=wei&url=AUTHORIZATION_URL  the address that the provider sends the browser back to
//   POST BROWSER/rotate                          the provider signs with a new key from then on
import { createServer } from 'node:http'
import { generateKeyPairSync, randomUUID } from 'node:crypto'
import Provider from 'oidc-provider'

// Only what it says below is for whoever started it, who then reads no more.
console.log = console.info = console.error

const algorithm = process.argv[2] ?? 'RS256'
const redirectUri = 'https://tickets.example.com/sign-in/provider'
const people = {
  wei: { preferred_username: 'wei', email: 'wei@example.com', email_verified: true, groups: ['gates', 'choir'] },
  maria: { preferred_username: 'maria', email: 'maria@example.com', email_verified: false, groups: [] },
}

const newKey = () => {
  const { privateKey } =
    algorithm === 'ES256' ? generateKeyPairSync('ec', { namedCurve: 'P-256' }) : generateKeyPairSync('rsa', { modulusLength: 2048 })
  return { ...privateKey.export({ format: 'jwk' }), kid: randomUUID(), use: 'sig', alg: algorithm }
}

const listen = (server, port = 0) => new Promise((resolve) => server.listen(port, '127.0.0.1', () => resolve(server.address().port)))

let handle
const server = createServer((request, response) => handle(request, response))
const issuer = `http://127.0.0.1:${await listen(server)}`

function start() {
  const provider = new Provider(issuer, {
    clients: [{
      client_id: 'chepiao', client_secret: 'a secret: 100% + more', redirect_uris: [redirectUri],
      grant_types: ['authorization_code'], response_types: ['code'], id_token_signed_response_alg: algorithm,
    }],
    jwks: { keys: [newKey()] },
    cookies: { keys: ['for tests'] },
    pkce: { required: () => true },
    conformIdTokenClaims: false,
    claims: { openid: ['sub'], profile: ['preferred_username'], email: ['email', 'email_verified'], groups: ['groups'] },
    findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, ...people[id] }) }),
  })
  handle = provider.callback()
}
start()

// Follows redirects, keeps cookies, fills in the forms: until it is sent to our own address.
async function signIn(url, user) {
  const cookies = new Map()
  let next = { url, init: {} }
  for (let step = 0; step < 20; ++step) {
    const headers = { ...next.init.headers, cookie: [...cookies].map(([name, value]) => `${name}=${value}`).join('; ') }
    const answer = await fetch(next.url, { ...next.init, headers, redirect: 'manual' })
    for (const cookie of answer.headers.getSetCookie()) {
      const [, name, value] = /^([^=]+)=([^;]*)/.exec(cookie)
      if (value) cookies.set(name, value)
      else cookies.delete(name)
    }
    const location = answer.headers.get('location')
    if (location?.startsWith(redirectUri)) return location
    if (location) {
      next = { url: new URL(location, next.url).href, init: {} }
      continue
    }
    const page = await answer.text()
    const action = /<form[^>]* action="([^"]+)"/.exec(page)?.[1]
    if (!action) throw new Error(`${answer.status} without a form: ${page.slice(0, 500)}`)
    const form = new URLSearchParams({ prompt: /name="prompt" value="(\w+)"/.exec(page)[1], login: user, password: 'any' })
    next = { url: new URL(action, next.url).href, init: { method: 'POST', body: form } }
  }
  throw new Error('too many steps')
}

const browser = createServer(async (request, response) => {
  const { pathname, searchParams } = new URL(request.url, issuer)
  try {
    if (pathname === '/rotate') start()
    const body = pathname === '/rotate' ? 'done' : await signIn(searchParams.get('url'), searchParams.get('user'))
    response.writeHead(200, { 'content-length': Buffer.byteLength(body) }).end(body)
  } catch (error) {
    const body = String(error.stack)
    response.writeHead(500, { 'content-length': Buffer.byteLength(body) }).end(body)
  }
})
process.stdout.write(`${JSON.stringify({ issuer, browser: await listen(browser) })}\n`)

// Ends with whoever started it.
process.stdin.on('end', () => process.exit()).resume()
