// Whole visits at a steady rate, or a backlog of confirmations across a kill.
// Usage: ./dev bench delivery --rate VISITS_PER_SECOND [--seconds 600] | --backlog CONFIRMATIONS
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { percentile, shown } from '../figures.mjs'
import { program } from '../ours.mjs'
import { together } from './measure.mjs'
import { purchase, Shop } from './shop.mjs'

const text = { type: 'string' }
const { values: options } = parseArgs({ options: { seconds: { ...text, default: '600' }, rate: text, backlog: text } })
assert(options.rate || options.backlog, 'give --rate or --backlog')
const shop = await Shop.open(program)
const mebibytes = () => shown(shop.server.memory() / 2 ** 20)

async function keepRate() {
  const [began, total, memory] = [performance.now(), options.rate * options.seconds, []]
  let next = 0
  await together(async () => {
    for (let n = next++; n < total; n = next++) {
      const early = began + n * 1000 / options.rate - performance.now()
      if (early > 0) await sleep(early)
      if ((n + 1) % Math.ceil(total / 10) === 0) memory.push(mebibytes())
      await shop.visit()
    }
  })
  const rate = total * 1000 / (performance.now() - began)
  await shop.untilDelivered()
  console.log(`${total} visits at ${shown(rate)} a second: 99 % of the tickets within ${shown(percentile(shop.waits, 0.99) / 1000)} s; MiB by tenth: ${memory.join(', ')}`)
}

async function surviveBacklog() {
  shop.mail.refuse = () => '421 4.3.2 Closed'
  await together(async () => {
    while (shop.visitors < options.backlog) await shop.visit(purchase)
  })
  const atKill = mebibytes()
  assert.equal((await shop.server.stop('SIGKILL')).signal, 'SIGKILL')
  shop.mail.refuse = () => undefined
  const began = performance.now()
  await shop.start()
  await shop.untilDelivered(3600)
  console.log(`after kill -9, ${shop.waits.length} of ${shop.visitors} confirmations arrived with their tickets in ${shown((performance.now() - began) / 1000)} s; `
    + `${atKill} MiB before, ${mebibytes()} after`)
}

await (options.rate ? keepRate() : surviveBacklog())
assert.equal(shop.waits.length, shop.visitors, 'a confirmation came without its tickets')
await shop.close()
process.exit(0)
