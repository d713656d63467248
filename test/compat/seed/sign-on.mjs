// An account linked to a mock OpenID provider.
import { generateKeyPairSync, sign } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { HttpMock } from '../lib/http-mock.mjs'

const encode = (value) => Buffer.from(JSON.stringify(value)).toString('base64url')

export class SignOnProvider {
  constructor(clock) {
    this.clock = clock
    this.keys = generateKeyPairSync('rsa', { modulusLength: 2048 })
  }

  async start(settingsFile) {
    this.mock = await new HttpMock(({ url }) => ({ json: this.document(url) })).start()
    writeFileSync(settingsFile, `title_zh = "员工登录"
title_en = "Staff sign-in"
issuer = "${this.mock.origin}"
client_id = "chepiao"
redirect_uri = "https://tickets.example.org/sign-in/provider"
signed_with = "RS256"
may_sign_up = true
`)
    return this
  }

  document(path) {
    const issuer = this.mock.origin
    if (path === '/keys') return { keys: [{ ...this.keys.publicKey.export({ format: 'jwk' }), kid: '1', alg: 'RS256', use: 'sig' }] }
    if (path !== '/token') return { issuer, authorization_endpoint: `${issuer}/authorize`, token_endpoint: `${issuer}/token`, jwks_uri: `${issuer}/keys` }
    const iat = Math.floor(this.clock.now() / 1000)
    const claims = { iss: issuer, aud: 'chepiao', sub: 'employee-1', preferred_username: 'employee', email: 'employee@example.org', nonce: this.nonce, iat, exp: iat + 600 }
    const signed = `${encode({ alg: 'RS256', kid: '1' })}.${encode(claims)}`
    return { token_type: 'Bearer', access_token: 'unused', id_token: `${signed}.${sign('sha256', Buffer.from(signed), this.keys.privateKey).toString('base64url')}` }
  }

  async signIn(server) {
    const { url, secret } = await server.call(undefined, 'POST', 'provider-sign-ins')
    const query = new URL(url).searchParams
    this.nonce = query.get('nonce')
    return server.call(undefined, 'POST', 'provider-sign-ins/finish', { state: query.get('state'), code: 'code', secret })
  }
}
