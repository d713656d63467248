// Somebody's own assistant gets a ticket here, over the wire that it would speak to any other host: one server, two programs.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, readdirSync, writeFileSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { Client, day, traveller } from './client.mjs'
import { importLine, newFolder, program, removeFolder, Server } from './server.mjs'

export const title = 'assistant: `chepiao watch` signs in, looks, and orders once'

const english = { ...process.env, LANG: 'C' }

class Assistant {
  constructor(folder) {
    this.folder = folder
  }
  start() {
    this.output = ''
    this.process = spawn(program, ['watch', 'run', '--folder', this.folder], { stdio: ['ignore', 'pipe', 'pipe'], env: english })
    for (const stream of [this.process.stdout, this.process.stderr]) stream.on('data', (part) => (this.output += part))
  }
  async says(text, within = 60) {
    for (let n = 0; n < within * 10; ++n) {
      if (this.output.includes(text)) return true
      await sleep(100)
    }
    return false
  }
  async stop(signal = 'SIGTERM') {
    this.process.kill(signal)
    return (await once(this.process, 'close'))[0]
  }
  ask(...args) {
    const done = spawnSync(program, ['watch', ...args, '--folder', this.folder], { encoding: 'utf8', env: english })
    return { code: done.status, text: done.stdout + done.stderr }
  }
  // Its page, once it runs.
  async console() {
    await this.says('console')
    const client = new Client(Number(/127\.0\.0\.1:(\d+)/.exec(this.output)?.[1] ?? 0))
    const token = (await client.call('POST', '/login', { body: { username: 'admin', password: 'look-at-me' } })).body.access_token
    return (method, path, body) => client.call(method, path, { token, body })
  }
}

function newAssistant(folder, wire, certificate) {
  mkdirSync(folder)
  writeFileSync(join(folder, 'settings.toml'), [
    `hosts = ["https://localhost:${wire}@127.0.0.1"]`, 'interval = 2', `trusted = "${certificate}"`,
    '[console]', 'listen = "127.0.0.1:0"', 'password = "look-at-me"', '[[account]]', 'name = "me"',
  ].join('\n'))
  return new Assistant(folder)
}

// What the person at the terminal does: scans what they see with a phone that is signed in.
async function scan(phone, token, picture) {
  const file = join(phone.folder, 'code.png')
  writeFileSync(file, Buffer.from(picture, 'base64'))
  const link = /Text:\s+"?(http\S+?)"?$/m.exec(execFileSync('ZXingReader', [file], { encoding: 'utf8' }))[1]
  const [id, code] = link.slice(link.indexOf('#') + 1).split('.')
  const { number } = (await phone.call('GET', `/api/v1/device-sign-ins/${id}?code=${code}`, { token })).body
  return phone.call('POST', `/api/v1/device-sign-ins/${id}/answer`, { token, body: { accept: true, number } })
}

export async function drill(check) {
  const folder = newFolder('assistant')
  importLine(folder, { seats: 5, rows: 1 })
  const server = new Server(join(folder, 'data'), '--wire12306', '127.0.0.1:0')
  await server.start()
  const wire = /12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(server.output)[1]
  const phone = new Client(server.port)
  phone.folder = folder
  const [buyer, other] = [await phone.signIn('buyer'), await phone.signIn('other')]

  // Both have travelled before, so the host lists whom they may buy for.
  const found = async (n) => (await phone.call('GET', `/api/v1/journeys?from=S0&to=S4&date=${day(n)}`)).body.journeys[0].legs[0].departure_id
  const leg = async (n, from = 'S0', to = 'S4') => ({ departure_id: await found(n), from, to, class: 'second' })
  const past = (await phone.hold(buyer, { legs: [await leg(5)], passengers: [traveller(1)] })).body
  await phone.call('POST', `/api/v1/orders/${past.order_id}/cancel`, { token: buyer, key: 'past' })
  const holder = (await phone.hold(other, { legs: [await leg(3)], passengers: [2, 3, 4, 5, 6].map(traveller) })).body
  const name = traveller(1).name

  const certificate = join(folder, 'data', 'wire12306.pem')
  const assistant = newAssistant(join(folder, 'watch'), wire, certificate)
  const created = assistant.ask('create', 'home', '--from', 'S0', '--to', 'S4', '--date', day(3), '--class', 'second', '--person', name)
  check('a job is one command', created.code === 0 && readdirSync(assistant.folder).includes('job-home.toml'), created.text)
  const wrong = assistant.ask('create', 'odd', '--from', 'S0', '--to', 'S4', '--date', '2026-13-01', '--class', 'second', '--person', name)
  check('a wrong date is told and changes nothing', wrong.code !== 0 && /2026-13-01/.test(wrong.text), wrong.text)

  assistant.start()
  const page = await assistant.console()
  await assistant.says('█')
  const { picture } = (await page('GET', '/api/accounts')).body[0]
  check('it asks to scan a code, in the terminal and on its page', /█/.test(assistant.output) && picture.length > 100, assistant.output)
  const scanned = await scan(phone, buyer, picture)
  const signedIn = /signed in: buyer|已登录: buyer/
  for (let n = 0; n < 200 && !signedIn.test(assistant.output); ++n) await sleep(100)
  check('and is signed in', scanned.status < 300 && signedIn.test(assistant.output), assistant.output)
  check('while the train is full it orders nothing', /looking|监控中/.test(assistant.ask('list').text), assistant.ask('list').text)

  const wish = { name: 'curious', ways: [{ from: 'S0', to: 'S2' }], dates: [day(6)], classes: ['second'], only_tell: true }
  const more = await page('POST', '/api/jobs', wish)
  check('a job that is added on its page is taken up at once', more.status === 204 && (await assistant.says('curious  seats available', 20)), assistant.output)

  const began = performance.now()
  await phone.call('POST', `/api/v1/orders/${holder.order_id}/cancel`, { token: other, key: 'gone' })
  const ordered = /ordered, pay soon|已下单/
  for (let n = 0; n < 300 && !ordered.test(assistant.output); ++n) await sleep(50)
  const took = (performance.now() - began) / 1000
  const orders = async () => (await phone.call('GET', '/api/v1/orders', { token: buyer })).body.orders.filter((o) => o.status === 'RESERVED')
  check('a seat that is given back is theirs', (await orders()).length === 1 && ordered.test(assistant.output), assistant.output)
  console.log(`    ${took.toFixed(1)} s from the seat's release to the order, looking each 2 s`)

  await assistant.stop('SIGKILL')
  assistant.start()
  await assistant.says('Ctrl-C')
  await sleep(3000)
  check('killed and started again, it orders nothing more', (await orders()).length === 1 && /ordered|已下单/.test(assistant.ask('list').text), assistant.output)

  // The host would sell another day, too: nothing is unpaid any more.
  await phone.pay(buyer, (await orders())[0].order_id)
  const second = newAssistant(join(folder, 'elsewhere'), wire, certificate)
  second.ask('create', 'home', '--from', 'S0', '--to', 'S4', '--date', day(3), day(4), '--class', 'second', '--person', name)
  second.start()
  const elsewhere = await second.console()
  await second.says('█')
  await scan(phone, buyer, (await elsewhere('GET', '/api/accounts')).body[0].picture)
  const isOwned = await second.says('already has a ticket')
  const held = (await phone.call('GET', '/api/v1/orders', { token: buyer })).body.orders.filter((o) => o.status !== 'CANCELLED')
  check('another machine with the same job finds the ticket and orders no second one', isOwned && held.length === 1, second.output)
  await phone.hold(await phone.signIn('third'), { legs: [await leg(7)], passengers: [7, 8, 9, 10, 11].map(traveller) })
  const waits = await phone.call('POST', '/api/v1/waitlist', { token: buyer, key: 'waits', body: { wishes: [await leg(7)], passengers: [traveller(1)] } })
  await phone.pay(buyer, waits.body.order_id)
  second.ask('create', 'later', '--from', 'S0', '--to', 'S4', '--date', day(7), day(8), '--class', 'second', '--person', name)
  check('it buys nothing for somebody who has joined the waitlist in the shop', (await second.says('is on the waitlist', 20)) && (await orders()).length === 0, waits.text + second.output)
  await second.stop()

  check('its log tells all', /signed in|已登录/.test(assistant.ask('log').text) && /ordered|已下单/.test(assistant.ask('log', 'home').text))
  check('no cookie and no password is readable in its files', !readFileSync(join(assistant.folder, 'assistant.db')).includes('uamtk'))
  check('it stops cleanly', (await assistant.stop()) === 0, assistant.output)
  await server.stop()
  removeFolder(folder)
}
