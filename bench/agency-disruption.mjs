// Cancels a departure that has PNRS ticketed PNRs of one agency user. Measures the time from the request until the inbox,
// the host's queue and the user's callback address have them all.
// Usage: ./dev bench agency-disruption [--pnrs N]
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { agencySettings, stationCodes } from '../test/drill/agency-office.mjs'
import { Callbacks } from '../test/drill/callbacks.mjs'
import { day } from '../test/drill/client.mjs'
import { DisruptedAgency, own, until } from '../test/drill/disrupted-agency.mjs'
import { importLine, newFolder, removeFolder, Server } from '../test/drill/server.mjs'

const { values: options } = parseArgs({ options: { pnrs: { type: 'string', default: '1000' } } })
const count = Number(options.pnrs)
const secondsMax = 10

const folder = newFolder('bench-agency-disruption')
const server = new Server(join(folder, 'data'), ...agencySettings, '--log-level', 'warn')
const callbacks = new Callbacks()
let agency

async function measure() {
  await agency.open()
  await agency.subscribe(callbacks)
  const pnrs = []
  while (pnrs.length < count) pnrs.push(await agency.ticket(day(3)))
  const { X1 } = await agency.departures(day(3))

  const began = performance.now()
  const timed = (what, look) => until(what, look, 600).then(() => [what, (performance.now() - began) / 1000])
  await agency.dispatch(X1, 'cancel')
  const inInbox = timed('inbox', async () => (await agency.inbox()).reduce((sum, each) => sum + each.count, 0) >= count)
  const times = await Promise.all([
    inInbox,
    // QT would fill the queue by itself, so it is typed only once the feed is through.
    inInbox.then(() => timed('queue', async () => (await agency.host('QT')).data.queues.SC === count)),
    timed('callbacks', () => callbacks.heard.length >= count),
  ])

  const assertEachOnce = (found) => assert.deepEqual(found.map(({ pnr }) => pnr).sort(), [...pnrs].sort())
  assertEachOnce(await agency.pages(`${own}/disruptions`, 'disruptions'))
  assertEachOnce(callbacks.heard.filter(({ isSigned }) => isSigned).map(({ said }) => said))
  return times
}

try {
  importLine(folder, { seats: 100 * Math.ceil(count / 100), code: stationCodes })
  await callbacks.open()
  await server.start()
  agency = new DisruptedAgency(server)
  const times = await measure()
  for (const [what, seconds] of times) console.log(`${count} PNRs in the ${what} after ${seconds.toFixed(2)} s${seconds <= secondsMax ? '' : '  missed'}`)
  process.exitCode = times.every(([, seconds]) => seconds <= secondsMax) ? 0 : 1
} finally {
  agency?.close()
  if (callbacks.server) callbacks.close()
  if (server.process) await server.stop()
  removeFolder(folder)
}
