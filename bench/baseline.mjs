// Comparison of this build with another one, on holds and searches.
import { resolve } from 'node:path'
import { shown } from './figures.mjs'
import * as ours from './ours.mjs'

const loads = {
  holds: { scenario: 'hold', connections: 256 },
  searches: { scenario: 'search', connections: 64 },
}
const mean = (numbers) => numbers.reduce((sum, each) => sum + each) / numbers.length

/**
 * A shared machine changes speed within seconds. So both servers stay up, take many short turns, and
 * swap places each round.
 * @returns {Promise<Record<string, { ours: number, baseline: number }>>} mean requests a second
 */
export async function compareWithBaseline(imported, buildFolder, rounds, say) {
  const rival = resolve(buildFolder, 'chepiao')
  const rivalsImport = ours.importTimetable('baseline-import', ours.shape, rival)
  const means = {}
  for (const [name, load] of Object.entries(loads)) {
    const servers = {
      ours: await ours.serve(ours.unsold(imported, 'ours')),
      baseline: await ours.serve(ours.unsold(rivalsImport, 'baseline'), rival),
    }
    const rates = { ours: [], baseline: [] }
    const turns = Object.keys(servers)
    for (let round = 0; round < rounds; ++round) {
      for (const who of turns.reverse()) {
        const found = await ours.load(servers[who].port, { ...load, seconds: 0.5, warmUpSeconds: 0.15 })
        rates[who].push(ours.succeeded(found, load.scenario).perSecond)
      }
    }
    for (const server of Object.values(servers)) await server.stop()
    say(`${name}, ours against the baseline in each round: ${rates.ours.map((rate, at) => shown(rate / rates.baseline[at])).join(' ')}`)
    means[name] = { ours: mean(rates.ours), baseline: mean(rates.baseline) }
  }
  return means
}
