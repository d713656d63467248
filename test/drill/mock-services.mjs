// Mocks of outside services for the drill `services`: Stripe and WeChat Pay that can refuse, and an OpenID provider.
import { generateKeyPairSync, sign } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import http from 'node:http'
import { join } from 'node:path'

const newKeys = () => generateKeyPairSync('rsa', { modulusLength: 2048 })

// `answer(path, body)` returns [status, JSON].
async function listen(answer) {
  const server = http.createServer(async (request, response) => {
    let body = ''
    for await (const part of request) body += part
    const [status, json] = answer(request.url, body)
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json))
  })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return `http://127.0.0.1:${server.address().port}`
}

// WeChat Pay always refuses; Stripe does while `stripeError` is set.
export async function mockPayments(folder) {
  const mock = { paths: [], stripeError: undefined }
  const address = await listen((path) => {
    mock.paths.push(path)
    if (path.startsWith('/v3/')) return [403, { code: 'NO_AUTH', message: '商户无权限' }]
    const status = path.endsWith('/expire') ? 'expired' : 'open'
    return mock.stripeError ?? [200, { id: 'cs_1', url: `${address}/pay`, status }]
  })
  const put = (name, text) => {
    writeFileSync(join(folder, name), text)
    return join(folder, name)
  }
  put('private.pem', newKeys().privateKey.export({ type: 'pkcs8', format: 'pem' }))
  put('secret', 'k'.repeat(32))
  const stripe = `name = "Drill"\naddress = "${address}"
    [stripe]\nsecret_key = "secret"\nwebhook_secrets = "secret"\naddress = "${address}"\n`
  const wechat = `[wechat_pay]\napp_id = "wx1"\nmerchant_id = "1"\nserial = "A1"
    private_key = "private.pem"\napi_key = "secret"\naddress = "${address}"\n`
  return Object.assign(mock, { address, stripeFile: put('stripe.toml', stripe), bothFile: put('both.toml', stripe + wechat) })
}

// It redeems `code` for an ID token with `claims`, unless `tokenError` is set.
export async function mockSignOn(folder) {
  const { privateKey, publicKey } = newKeys()
  const mock = { code: 'c'.repeat(8192), claims: {}, tokenError: undefined }
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')
  const idToken = () => {
    const now = Math.floor(Date.now() / 1000)
    const text = `${encode({ alg: 'RS256', kid: 'k' })}.${encode({ iss: issuer, aud: 'chepiao', iat: now, exp: now + 600, ...mock.claims })}`
    return `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`
  }
  const issuer = await listen((path, body) => {
    if (path === '/keys') return [200, { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'k', use: 'sig' }] }]
    if (path === '/token') {
      const isKnown = new URLSearchParams(body).get('code') === mock.code
      return mock.tokenError ?? (isKnown ? [200, { id_token: idToken() }] : [400, { error: 'invalid_grant' }])
    }
    const endpoints = { authorization_endpoint: `${issuer}/authorize`, token_endpoint: `${issuer}/token`, jwks_uri: `${issuer}/keys` }
    return [200, { issuer, ...endpoints, scopes_supported: ['openid', 'profile', 'email'] }]
  })
  mock.file = (extra = '') => {
    writeFileSync(join(folder, 'sign-on.toml'), `title_zh = "登录"\ntitle_en = "Sign in"\nissuer = "${issuer}"\nclient_id = "chepiao"
      client_secret = "secret"\nredirect_uri = "${issuer}/sign-in/provider"\nmay_sign_up = true\n${extra}\n`)
    return join(folder, 'sign-on.toml')
  }
  return Object.assign(mock, { issuer })
}
