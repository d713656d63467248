// ./dev bench takeover: the time from a leader's SIGKILL to the next acknowledged sale, with few and with many live tickets.
import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { Stack } from '../../test/cluster/stack.mjs'
import { median, percentile, shown } from '../figures.mjs'
import { startFilled } from './filled-stack.mjs'
import { timeOneKill } from './kill.mjs'

const { values: options } = parseArgs({
  options: {
    tickets: { type: 'string', default: '1000,5000000' }, // a cluster for each; the first is the base of the ratios
    kills: { type: 'string', default: '100' },
    out: { type: 'string' }, // every time, as JSON
  },
})
const sizes = options.tickets.split(',').map(Number)
const kills = Number(options.kills)
if (![...sizes, kills].every((n) => Number.isInteger(n) && n > 0)) throw new Error('--tickets and --kills take positive whole numbers')

const say = (text) => console.error(`[${Math.round(performance.now() / 1000)} s] ${text}`)

async function measure(tickets) {
  const stack = await Stack.create({ without: ['kafka', 'prometheus'] })
  stack.stopOnSignals(130)
  try {
    const shop = await startFilled(stack, { tickets, capacity: Math.max(...sizes) }, say)
    const times = []
    while (times.length < kills) {
      times.push(await timeOneKill(stack, shop))
      say(`kill ${times.length} of ${kills}: ${shown(times.at(-1))} ms`)
    }
    const otherExits = stack.nodes.flatMap((node) => node.exits).filter(({ outcome }) => outcome !== 'SIGKILL').length
    if (options.out) stack.processes.keepLogs()
    return { tickets, median: median(times), p99: percentile(times, 0.99), max: Math.max(...times), otherExits, times, logs: stack.processes.logs }
  } catch (error) {
    stack.processes.keepLogs()
    say(`the logs are kept in ${stack.processes.logs}`)
    throw error
  } finally {
    await stack.stop()
  }
}

const results = []
for (const tickets of sizes) results.push(await measure(tickets))
if (options.out) writeFileSync(options.out, `${JSON.stringify(results, null, 1)}\n`)

const [base] = results
const rows = results.map((each) => [each.tickets, each.median, each.p99, each.max, each.median / base.median, each.p99 / base.p99, each.otherExits].map(shown))
for (const row of [['tickets', 'median ms', 'p99 ms', 'max ms', 'median ratio', 'p99 ratio', 'other exits'], ...rows]) {
  console.log(row.map((cell) => cell.padStart(14)).join(''))
}
