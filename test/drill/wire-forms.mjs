// Forms as no client sends them, to every address of the 12306 wire, by somebody who is signed in: never a 500.
import { readFileSync } from 'node:fs'
import https from 'node:https'
import { join } from 'node:path'
import { Client, day } from './client.mjs'
import { importLine, newFolder, removeFolder, Server } from './server.mjs'
import { WireClient } from './wire-client.mjs'

export const title = 'wire-forms: odd forms to each address of the wire'

const textOf = (file) => readFileSync(new URL(file, import.meta.url), 'utf8')
const addresses = [...new Set([...textOf('../../src/server/compat12306/routes.cc').matchAll(/"(\/[^"]+)"/g)].map(([, path]) => path.replace(/\{\w+\}/g, 'queryZ')))]
// The names that clients use stand in the drill that buys as they do.
const fields = [...new Set(textOf('./wire12306.mjs').match(/\b[a-zA-Z_]{4,30}(?=[:,])/g)), 'leftTicketDTO.train_date', 'leftTicketDTO.from_station', 'leftTicketDTO.to_station']

// The same numbers for the same request, whatever the order in which they are sent.
function chance(seed) {
  let state = (seed * 2654435761 + 12345) >>> 0
  return (below) => ((state = (Math.imul(state, 1664525) + 1013904223) >>> 0) >>> 8) % below
}

function oddRequest(number, values) {
  const draw = chance(number)
  const any = (list) => list[draw(list.length)]
  const form = {}
  for (let left = draw(9); left > 0; --left) form[any(fields)] = any(values)
  return { method: any(['GET', 'POST']), path: any(addresses), form }
}

export async function drill(check, { short }) {
  const folder = newFolder('wire-forms')
  importLine(folder, { seats: 100 })
  const server = new Server(join(folder, 'data'), '--wire12306', '127.0.0.1:0')
  await server.start()
  const phone = new Client(server.port)
  await phone.signIn('buyer')
  const wire = new WireClient(Number(/12306\s+https:\/\/127\.0\.0\.1:(\d+)/.exec(server.output)[1]), join(folder, 'data', 'wire12306.pem'))
  await wire.post('/passport/web/login', { username: 'buyer', password: 'drill-password-1', appid: 'otn' })
  await wire.post('/otn/uamauthclient', { tk: (await wire.post('/passport/web/auth/uamtk', { appid: 'otn' })).json.newapptk })
  check('somebody is signed in', (await wire.post('/otn/login/conf')).json.data.is_login === 'Y')

  const [row] = (await wire.tickets(day(3), 'S0', 'S4')).rows
  const values = [
    '', '0', '-1', 'O', 'undefined', 'null', '%', '%%%zz', '\u0000', '张三', '😀'.repeat(50), 'x'.repeat(5000), '1,0,1,a,1,E1,,N_', 'a#b#c|d', '2026-02-30', day(3),
    decodeURIComponent(row[0]), row[2], 'S0', 'S4', '9'.repeat(40), '{"a":[', '<script>', "' OR 1=1", '|||||||||', '_'.repeat(99),
  ]
  wire.connections = new https.Agent({ keepAlive: true }) // a TLS handshake costs far more than a request
  const failures = []
  const count = short ? 4_000 : 100_000
  let next = 0
  const send = async () => {
    while (next < count) {
      const { method, path, form } = oddRequest(next++, values)
      const { status } = await wire.call(method, path, form)
      if (status >= 500) failures.push(`${status} ${method} ${path} ${JSON.stringify(form).slice(0, 300)}`)
    }
  }
  await Promise.all(Array.from({ length: 8 }, send))
  check(`${count} odd forms to ${addresses.length} addresses, and no 500`, failures.length === 0, failures.slice(0, 5).join('\n         '))
  check('trains are still shown', (await wire.tickets(day(3), 'S0', 'S4')).rows.length === 1)
  wire.connections.destroy()
  phone.close()
  check('it stops cleanly', (await server.stop()).code === 0)
  removeFolder(folder)
}
