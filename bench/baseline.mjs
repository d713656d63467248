// Comparison of this build with another one, on holds and searches.
import { resolve } from 'node:path'
import { median, shown } from './figures.mjs'
import * as ours from './ours.mjs'

const loads = {
  holds: { scenario: 'hold', connections: 256 },
  searches: { scenario: 'search', connections: 64 },
}

async function perSecond(imported, binary, load, seconds) {
  const server = await ours.serve(ours.unsold(imported, 'sale'), binary)
  const found = await ours.load(server.port, { ...load, seconds })
  await server.stop()
  return ours.succeeded(found, load.scenario).perSecond
}

/**
 * The two builds take turns, and swap places each round, so that a drifting machine affects both.
 * @returns {Promise<Record<string, { ours: number, baseline: number }>>} medians of the rounds
 */
export async function compareWithBaseline(imported, buildFolder, rounds, seconds, say) {
  const binaries = [['ours', undefined], ['baseline', resolve(buildFolder, 'chepiao')]]
  const medians = {}
  for (const [name, load] of Object.entries(loads)) {
    const rates = { ours: [], baseline: [] }
    for (let round = 0; round < rounds; ++round) {
      for (const [who, binary] of binaries.reverse()) rates[who].push(await perSecond(imported, binary, load, seconds))
    }
    say(`${name}: ours ${rates.ours.map(shown).join(' ')}; baseline ${rates.baseline.map(shown).join(' ')}`)
    medians[name] = { ours: median(rates.ours), baseline: median(rates.baseline) }
  }
  return medians
}
