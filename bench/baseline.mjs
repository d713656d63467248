// Comparison of this build with another one, on holds and searches.
import { resolve } from 'node:path'
import { shown } from './figures.mjs'
import * as ours from './ours.mjs'

const loads = {
  holds: { scenario: 'hold', connections: 256 },
  'holds on 32 connections': { scenario: 'hold', connections: 32 },
  'holds on one connection': { scenario: 'hold', connections: 1 },
  searches: { scenario: 'search', connections: 64 },
}
const mean = (numbers) => numbers.reduce((sum, each) => sum + each) / numbers.length

/**
 * A shared machine changes speed within seconds, so the builds take many short turns and swap places each round.
 * Each turn has a new server: one that stayed up would update its reports during the other's turn.
 * @returns {Promise<Record<string, { ours: number, baseline: number }>>} mean requests a second
 */
export async function compareWithBaseline(imported, buildFolder, rounds, say) {
  const rival = resolve(buildFolder, 'chepiao')
  const builds = {
    ours: { program: ours.program, data: imported },
    baseline: { program: rival, data: ours.importTimetable('baseline-import', ours.shape, rival) },
  }
  const means = {}
  for (const [name, load] of Object.entries(loads)) {
    const rates = { ours: [], baseline: [] }
    const turns = Object.entries(builds)
    for (let round = 0; round < rounds; ++round) {
      for (const [who, { program, data }] of turns.reverse()) {
        const server = await ours.serve(ours.unsold(data, who), program)
        const found = await ours.load(server.port, { ...load, seconds: 1, warmUpSeconds: 0.5 })
        await server.stop()
        rates[who].push(ours.succeeded(found, load.scenario).perSecond)
      }
    }
    say(`${name}, ours against the baseline in each round: ${rates.ours.map((rate, at) => shown(rate / rates.baseline[at])).join(' ')}`)
    means[name] = { ours: mean(rates.ours), baseline: mean(rates.baseline) }
  }
  return means
}
