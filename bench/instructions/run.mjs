// ./dev bench instructions: fails if a request takes 5 % more instructions than recorded. See bench/README.md.
import { readFileSync, writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { Client } from '../../test/drill/client.mjs'
import { DistantMailServer } from '../../test/support/distant-mail-server.mjs'
import * as ours from '../ours.mjs'
import { callgrind, countIn, startCounting } from './callgrind.mjs'
import { fixedRequests, shape } from './requests.mjs'

const RISE_MAX = 0.05
const FAMILY_RATIO_MAX = 1.3
const ROUNDS = 4
const REPEATS = 10
// The work between a request and its response; none calls another. Waiting and background work depend on the clock.
const STAGES = [
  'http::session::on_read', 'http::io_thread::run_posted', 'api::worker_pool::work', 'writer::decide', 'pipeline::impl::make_durable',
  'order_letters::impl::write',
].map((name) => `chepiao::${name}`)

const { values: options } = parseArgs({ options: { record: { type: 'boolean' } } })
const program = process.env.CHEPIAO ?? new URL('../../build/dev/chepiao', import.meta.url).pathname
const recordFile = new URL('recorded.json', import.meta.url)

// Before callgrind, under which a password hash takes long.
async function signUp(data) {
  const server = await ours.serve(data, program)
  const client = new Client(server.port)
  const token = await client.signIn('buyer')
  client.close()
  await server.stop()
  return token
}

/** @returns {Promise<Record<string, number>>} the least of all rounds, since timers and cold caches only add */
async function measure() {
  const data = ours.importTimetable('line', shape, program)
  const token = await signUp(data)
  const mail = Object.assign(await new DistantMailServer().start(), { delay: () => 0 })
  const server = await ours.serve(data, [...callgrind, program], mail.flags())
  const client = new Client(server.port, 1)
  const requests = Object.entries(fixedRequests(client, token, mail))
  await startCounting(server.pid)
  const least = {}
  const unseen = new Set(STAGES)
  for (let round = 0; round < ROUNDS; ++round) {
    for (const [name, send] of requests) {
      const costs = await countIn(server.pid, STAGES, async () => {
        for (let n = 0; n < REPEATS; ++n) await send()
      })
      for (const stage of STAGES.filter((_, at) => costs[at] > 0)) unseen.delete(stage)
      const total = costs.reduce((sum, each) => sum + each)
      least[name] = Math.min(least[name] ?? Infinity, Math.round(total / REPEATS))
    }
  }
  if (unseen.size > 0) throw new Error(`renamed or inlined, so not counted: ${[...unseen].join(', ')}`)
  return least
}

const counts = await measure()
if (options.record) writeFileSync(recordFile, `${JSON.stringify(counts, null, 2)}\n`)
const recorded = JSON.parse(readFileSync(recordFile, 'utf8'))
let failed = 0
for (const [name, count] of Object.entries(counts)) {
  const ratio = count / recorded[name]
  const isKept = ratio <= 1 + RISE_MAX
  failed += isKept ? 0 : 1
  console.log(`${isKept ? 'ok  ' : 'FAIL'} ${name}: ${count} instructions, ${ratio.toFixed(3)} of the recorded count`)
}
const forFamily = counts['the same for a family of four'] / counts['new results page with changes']
failed += forFamily <= FAMILY_RATIO_MAX ? 0 : 1
console.log(`${forFamily <= FAMILY_RATIO_MAX ? 'ok  ' : 'FAIL'} a family takes ${forFamily.toFixed(3)} of what one adult does`)
console.log(`${Object.keys(counts).length + 1 - failed} passed, ${failed} failed`)
process.exit(failed > 0 ? 1 : 0)
