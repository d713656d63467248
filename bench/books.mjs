// Exports a month of taxed sales across a border, and measures the time and the server's memory.
// Usage: ./dev bench books [--orders N]
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Client, day } from '../test/drill/client.mjs'
import { startLoad } from '../test/drill/load-generator.mjs'
import { importLine, newFolder, removeFolder, run, Server } from '../test/drill/server.mjs'

const { values: options } = parseArgs({ options: { orders: { type: 'string', default: '1000000' } } })
const orders = Number(options.orders)
const [secondsMax, megabytesMax] = [60, 200]
const buyers = 32
const rates = `[seller]
name = "Grenzbus GmbH"
country = "DE"
tax_number = "DE111111111"
[[tax]]
from = 2020-01-01
permille = 190
[[tax]]
from = 2020-01-01
permille = 100
country = "AT"
[[country]]
code = "AT"
stations = ["S3", "S4"]
`

const folder = newFolder('bench-books')
const server = new Server(join(folder, 'data'), '--sandbox', 'staging', '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000000', '--log-level', 'warn')
const megabytes = (field) => Number(new RegExp(`${field}:\\s*(\\d+)`).exec(readFileSync(`/proc/${server.process.pid}/status`, 'utf8'))[1]) / 1024
let client

try {
  importLine(folder, { seats: 1000, services: Math.ceil(orders / 8000), files: { 'invoices.toml': rates } })
  await server.start()
  client = new Client(server.port)
  const token = await client.signIn('head')
  assert.equal(run('staff', 'appoint', 'head', '--data', server.data).code, 0)
  const call = async (method, path, body) => {
    const answer = await client.call(method, `/api/v1/admin/${path}`, { token, body, timeout: 900_000 })
    assert.equal(answer.status, 200, answer.text)
    return answer
  }

  // Sandbox sales have no postings, so the buyers pay from their balances.
  for (let n = 0; n < buyers; ++n) {
    await client.signIn(`load${n}`)
    await call('PUT', `balances/load${n}`, { balance: 100_000_000_000, was: 0 })
  }
  const tokens = join(folder, 'tokens')
  writeFileSync(tokens, (await Promise.all(Array.from({ length: buyers }, (_, n) => client.signIn(`load${n}`)))).join('\n'))
  let sold = 0
  while (sold < orders) {
    const { operations } = await startLoad(['--port', server.port, '--line', 'S0,S4', '--first-day', 1, '--last-day', 13, '--warm-up', 0, '--tokens', tokens, '--pay-from-balance',
      '--scenario', 'purchase=19', '--scenario', 'purchase-refund=1', '--connections', 128, '--seconds', 3600, '--count', orders - sold, '--seed', sold + 1]).report
    const paid = operations.pay?.status[200] ?? 0
    assert(paid > 0, `nothing was sold: ${JSON.stringify(operations)}`)
    sold += paid
  }
  while (!(await call('GET', `reports/sales?from=${day(0)}&until=${day(0)}`)).body.up_to_date) await pause(200)

  const month = `accounting/months/${day(0).slice(0, 7)}`
  const before = megabytes('VmRSS')
  writeFileSync(`/proc/${server.process.pid}/clear_refs`, '5') // resets the peak
  const began = performance.now()
  const { bytes } = await call('GET', `${month}/export.zip`)
  const [seconds, memory] = [(performance.now() - began) / 1000, megabytes('VmHWM') - before]
  const { entries } = (await call('GET', month)).body
  assert(entries >= sold, `${entries} entries for ${sold} orders`)

  const isMet = seconds <= secondsMax && memory <= megabytesMax
  console.log(`${sold} orders, ${entries} entries: exported in ${seconds.toFixed(1)} s as ${(bytes.length / 2 ** 20).toFixed(1)} MiB, with ${memory.toFixed(0)} MiB more memory${isMet ? '' : '  missed'}`)
  process.exitCode = isMet ? 0 : 1
} finally {
  client?.close()
  if (server.process) await server.stop()
  removeFolder(folder)
}
