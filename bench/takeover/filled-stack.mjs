// A three-node cluster that has sold a given number of tickets.
import { constants, cpSync, existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { statusOf, until } from '../../test/cluster/wait.mjs'
import { Client, day } from '../../test/drill/client.mjs'
import { line, writeTimetable } from '../timetable.mjs'

const SERVICES = 20
const STATIONS = 16
// On 13 days. Departures have 1,040 seats, so none sells out by chance.
const TICKETS_PER_LINE = SERVICES * 13 * 800
const HOUR_MS = 3_600_000
const FLAGS = [
  '--hold-seconds', '3600', '--unpaid-orders-per-account', '1000000', '--open-orders-per-account', '1000000000',
  '--documents', 'any', '--cancellations-per-day', '0', '--unguarded',
]

export const metricIn = (text, name) => Number(text.match(new RegExp(`^chepiao_${name} (\\S+)`, 'm'))?.[1])

async function sell({ processes, program, folder, initialData }, { tickets, capacity }) {
  const feed = join(folder, 'feed')
  writeTimetable(feed, { lines: Math.ceil(capacity / TICKETS_PER_LINE), services: SERVICES, stations: STATIONS })
  await processes.output(program, ['import', 'native', feed, '--data', initialData])
  const output = await processes.output(`${program}_bench`, ['pipeline', '--data', initialData, '--commands', tickets, '--in-flight', 128, '--json'], { timeout: HOUR_MS })
  const { holds_refused: holds, payments_refused: payments } = JSON.parse(output)
  if (holds !== 0 || payments !== 0) throw new Error(`not every ticket was sold: ${output}`)
}

// One server brings the read models up to date, so that three nodes need not each do it.
async function openShop({ processes, program, initialData, nextPort }) {
  const port = nextPort()
  const server = processes.start('embedded', program, ['serve', '--data', initialData, '--listen', `127.0.0.1:${port}`, '--metrics-public', ...FLAGS])
  await until('the embedded server', async () => (await statusOf(port, '/readyz')) === 200, { seconds: 600 })
  const client = new Client(port)
  const token = await client.signIn('buyer')
  const [from, to] = line(0, STATIONS).split(',')
  const { journeys } = (await client.call('GET', `/api/v1/journeys?from=${from}&to=${to}&date=${day(5)}`)).body
  await until('the reports', async () => metricIn((await client.call('GET', '/metrics')).text, 'reporting_lag_rows') === 0, { seconds: 3600, every: 500 })
  client.close()
  server.kill()
  if ((await server.exited) !== 0) throw new Error('the embedded server did not stop cleanly')
  return { token, from, to, departure: journeys[0].legs[0].departure_id }
}

// A node drops caches that it finds in a folder before it has marked the folder as its own.
async function copyCaches({ initialData }, node) {
  node.start()
  await until(`the folder of ${node.name}`, () => existsSync(join(node.data, 'store.db')), { every: 10 })
  await node.stop('SIGKILL')
  for (const name of ['store.db', 'reporting.db', 'sums.db'].flatMap((file) => [file, `${file}-wal`, `${file}-shm`]).concat('snapshots')) {
    rmSync(join(node.data, name), { recursive: true, force: true })
    if (existsSync(join(initialData, name))) cpSync(join(initialData, name), join(node.data, name), { recursive: true, mode: constants.COPYFILE_FICLONE })
  }
}

/** The timetable has room for `capacity` tickets. Resolves to a buyer's token and a journey, {token, departure, from, to}. */
export async function startFilled(stack, size, say) {
  say(`selling ${size.tickets} tickets`)
  await sell(stack, size)
  say('bringing the read models up to date')
  const shop = await openShop(stack)
  say('starting the cluster')
  await stack.start({ prepare: () => {}, prepareNode: (node) => copyCaches(stack, node), flags: FLAGS })
  await stack.processes.output('sync', [])
  const live = metricIn(await (await stack.untilHealthy()).metrics(), 'orders_in_memory')
  if (!(live >= size.tickets)) throw new Error(`the leader has only ${live} orders`)
  return shop
}
