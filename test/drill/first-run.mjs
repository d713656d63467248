// The one-time link of a data folder without an administrator.
import { join } from 'node:path'
import { Client } from './client.mjs'
import { newFolder, removeFolder, Server } from './server.mjs'

export const title = 'first-run: a one-time link creates one administrator'

const password = 'a long first password'
const tokenOf = (server) => server.output.match(/^ {2}http:\/\/\S+\/console\/setup#token=([\w-]{43})$/m)?.[1]

export async function drill(check) {
  const folder = newFolder('first-run')
  const server = new Server(join(folder, 'data'), '--log-level', 'debug')
  await server.start()
  const client = new Client(server.port)
  const create = (token, username, more) => client.call('POST', '/api/v1/setup/administrator', { body: { token, username, password, email: 'owner@example.org', ...more } })
  const isNeeded = async () => (await client.call('GET', '/api/v1/setup')).body.needs_administrator
  try {
    const old = tokenOf(server)
    check('an empty folder prints a link', old && (await isNeeded()), server.output)
    await client.signIn('early-customer')
    await server.stop()
    await server.start()
    const token = tokenOf(server)
    check('a restart prints another, although there is a customer', token && token !== old)
    for (const [what, wrong] of Object.entries({ earlier: old, shortened: token.slice(1) })) {
      check(`the ${what} token is refused`, (await create(wrong, 'owner')).body.code === 'setup_link_invalid')
    }
    const refusals = [await create(token, 'owner', { password: 'short' }), await create(token, 'owner', { email: 'owner' }), await create(token, 'Early-Customer')]
    check('bad input names its field', refusals.map(({ body }) => body.field).join() === 'password,email,username', refusals.map(({ text }) => text).join())

    const raced = await Promise.all(['owner1', 'owner2', 'owner3'].map((name) => create(token, name)))
    const outcomes = raced.map(({ status, body }) => body.code ?? status).sort().join()
    check('of three racing requests one succeeds', outcomes === '201,setup_complete,setup_complete', outcomes)
    const { username } = raced.find(({ status }) => status === 201).body
    const session = (await client.call('POST', '/api/v1/sessions', { body: { username, password } })).body.token
    const get = async (path) => client.call('GET', `/api/v1/admin/${path}`, { token: session })
    const { grants } = (await get('grants')).body
    check('it is the only administrator', grants.length === 1 && grants[0].role === 'administrator' && grants[0].username === username)
    check('the others left no account', (await get('customers')).body.customers.length === 2)
    check('the token is dead', (await create(token, 'late')).body.code === 'setup_complete' && !(await isNeeded()))
    const log = (await get('logbook')).text
    check('the audit log has the creation, without secrets', log.includes('/setup/administrator') && !log.includes(token) && !log.includes(password))
    check('the token was printed once', server.output.split(token).length === 2)

    await server.kill()
    await server.start()
    check('after a crash there is an administrator and no link', !server.output.includes('#token') && !(await isNeeded()))
  } finally {
    client.close()
    await server.stop()
    removeFolder(folder)
  }
}
