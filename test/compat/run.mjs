// Compatibility test: the program in $CHEPIAO against every frozen release in this folder. `node test/compat/run.mjs [--postgres] [RELEASE...]`.
import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { onPostgres } from '../drill/postgres.mjs'
import { newFolder, removeFolder } from '../drill/server.mjs'
import * as accounting from './checks/accounting.mjs'
import * as archive from './checks/archive.mjs'
import * as clients from './checks/clients.mjs'
import * as customers from './checks/customers.mjs'
import * as events from './checks/events.mjs'
import * as operations from './checks/operations.mjs'
import * as orders from './checks/orders.mjs'
import * as postgres from './checks/postgres.mjs'
import * as products from './checks/products.mjs'
import * as recovery from './checks/recovery.mjs'
import * as reports from './checks/reports.mjs'
import * as stores from './checks/stores.mjs'
import * as testSales from './checks/test-sales.mjs'
import * as usage from './checks/usage.mjs'
import { Fixture } from './lib/fixture.mjs'
import { dumpFile } from './lib/postgres.mjs'
import { Release } from './lib/release.mjs'

// The clients come first: a server makes terminals wait for ten seconds after it starts.
const modules = onPostgres ? [postgres] : [clients, accounting, archive, customers, events, operations, orders, products, recovery, reports, stores, testSales, usage]
const scenarios = modules.flatMap((module) => Object.entries(module))
const concurrency = 4
const detailLines = 15
let [passed, failed] = [0, 0]

function report(name, error) {
  console.log(`${error ? 'FAIL' : 'ok  '} ${name}`)
  if (!error) return passed++
  const lines = error.message.trimEnd().split('\n')
  for (const line of lines.slice(0, detailLines)) console.log(`       ${line}`)
  if (lines.length > detailLines) console.log(`       ... and ${lines.length - detailLines} more lines`)
  return failed++
}

async function runScenario(folder, [title, scenario], scratch) {
  const prefix = `${basename(folder)} ${title}`
  const check = async (name, body) => {
    try {
      await body()
      report(`${prefix}: ${name}`)
    } catch (error) {
      report(`${prefix}: ${name}`, error)
    }
  }
  let fixture
  try {
    fixture = new Fixture(new Release(folder), scratch)
    await scenario(fixture, check)
  } catch (error) {
    report(prefix, error)
  }
  await fixture?.close()
}

const here = fileURLToPath(new URL('.', import.meta.url))

function frozenReleases() {
  return readdirSync(here, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !['checks', 'lib', 'seed'].includes(entry.name))
    .map((entry) => join(here, entry.name))
    .filter((folder) => !onPostgres || new Release(folder).has(dumpFile))
}

// A release is named as its folder here, or by a path.
const named = process.argv.slice(2).filter((word) => word !== '--postgres').map((name) => (existsSync(join(here, name)) ? join(here, name) : name))
const folders = named.length > 0 ? named : frozenReleases()
if (folders.length === 0) report('releases', new Error('there is no release folder'))
const scratch = newFolder('compat')
process.on('exit', () => removeFolder(scratch))
const queue = folders.flatMap((folder) => scenarios.map((scenario) => [folder, scenario]))
await Promise.all(Array.from({ length: concurrency }, async () => {
  while (queue.length > 0) await runScenario(...queue.shift(), scratch)
}))
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
