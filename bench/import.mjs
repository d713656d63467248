// Imports bookings from one CSV file. Each has its own buyer with an email address, and every second one names its seat.
// Usage: ./dev bench import [--bookings N]
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { Client, day } from '../test/drill/client.mjs'
import { importLine, newFolder, removeFolder, run, Server } from '../test/drill/server.mjs'

const { values: options } = parseArgs({ options: { bookings: { type: 'string', default: '100000' } } })
const bookings = Number(options.bookings)
const secondsMax = 60
const services = 10
const seats = 100

function row(n) {
  const [seat, departure] = [n % seats, Math.floor(n / seats)]
  const label = n % 2 === 0 ? `${Math.floor(seat / 5) + 1}${'ABCDF'[seat % 5]}` : ''
  return `OLD-${n},${day(2 + Math.floor(departure / services))},X${(departure % services) + 1},S0,S4,Passenger ${n},${150 + (n % 50)}.50,${label},buyer${n}@example.org`
}
const file = ['reference,date,service,from,to,name,price,seat,email', ...Array.from({ length: bookings }, (_, n) => row(n))].join('\n')

const folder = newFolder('bench-import')
const server = new Server(join(folder, 'data'), '--log-level', 'warn')
let client

try {
  importLine(folder, { seats, services })
  await server.start()
  client = new Client(server.port)
  const token = await client.signIn('head')
  assert.equal(run('staff', 'appoint', 'head', '--data', server.data).code, 0)

  async function timed(what, path, expected) {
    const began = performance.now()
    const send = () => client.call('POST', `/api/v1/admin/imports/${path}`, { token, body: file, headers: { 'content-type': 'text/csv' }, timeout: 900_000 })
    let response = await send()
    // After an import, the next one is refused until the read models have caught up.
    while (response.status === 503 && expected[2] > 0 && performance.now() - began < secondsMax * 1000) response = await send()
    const { text, body } = response
    const seconds = (performance.now() - began) / 1000
    assert.deepEqual([body.imported, body.added, body.existing], expected, text.slice(0, 1000))
    console.log(`${bookings} bookings ${what} in ${seconds.toFixed(1)} s${seconds <= secondsMax ? '' : '  missed'}`)
    if (seconds > secondsMax) process.exitCode = 1
  }
  await timed('previewed', 'bookings/preview', [false, bookings, 0])
  await timed('imported', 'bookings', [true, bookings, 0])
  await timed('skipped at a second import', 'bookings', [true, 0, bookings])

  await server.stop()
  assert(server.verify().clean, 'the journal is sound')
} finally {
  client?.close()
  if (server.process) await server.stop()
  removeFolder(folder)
}
