// Skewed demand for a timetable, in the format of bench/load/demand.h.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day } from '../../test/drill/client.mjs'

const CONNECTIONS = 4
const DAY_MS = 86_400_000

/**
 * The stations of each train, from a feed for `import cn` or `import native`. Both tables begin with train, sequence
 * and station.
 * @param {string} feed
 * @returns {string[][]}
 */
function readRuns(feed) {
  const table = ['info.csv', 'stops.csv'].map((name) => join(feed, name)).find(existsSync)
  if (!table) throw new Error(`${feed} has neither info.csv nor stops.csv`)
  const runs = new Map()
  for (const row of readFileSync(table, 'utf8').trim().split('\n').slice(1)) {
    const [train, sequence, station] = row.split(',')
    if (!runs.has(train)) runs.set(train, [])
    runs.get(train).push({ sequence: Number(sequence), station })
  }
  return [...runs.values()].map((stops) => stops.sort((a, b) => a.sequence - b.sequence).map(({ station }) => station))
}

/**
 * Up to `count` distinct pairs, each any two stops of any train. The same feed gives the same pairs.
 * @param {string[][]} runs
 * @param {number} count
 * @returns {string[][]}
 */
function samplePairs(runs, count) {
  let state = 1
  const below = (limit) => (state = (state * 48_271) % 2_147_483_647) % limit
  const pairs = new Map()
  for (let tries = 0; pairs.size < count && tries < 10 * count; ++tries) {
    const stops = runs[below(runs.length)]
    const pair = [below(stops.length), below(stops.length)].sort((a, b) => a - b).map((at) => stops[at])
    if (pair[0] !== pair[1]) pairs.set(pair.join(), pair)
  }
  return [...pairs.values()]
}

/**
 * The direct trains between two stations that have a fare, each with its largest class.
 * @param {Client} client
 * @param {string[]} pair names or codes
 * @param {string} date
 * @param {number} n picks the caller's address, to stay within the rate limits
 */
async function findTrains(client, [from, to], date, n) {
  const headers = { 'x-forwarded-for': `198.19.255.${n % 256}` }
  const answer = await client.call('GET', `/api/v1/journeys?${new URLSearchParams({ from, to, date })}`, { headers })
  // The import leaves some stations out.
  if (['unknown_station', 'ambiguous_station'].includes(answer.body?.code)) return []
  if (answer.status !== 200) throw new Error(`${from} to ${to}: ${answer.status} ${answer.text}`)
  const is = (station, text) => station.code === text || station.name === text
  return answer.body.journeys.flatMap(({ legs: [leg], classes }) => {
    const [largest] = classes.filter(({ price }) => price).sort((a, b) => b.available - a.available)
    if (!largest || !is(leg.from, from) || !is(leg.to, to)) return []
    const [service, started] = leg.departure_id.split('-')
    const daysUnderWay = (Date.parse(date) - Date.parse(started.replace(/(....)(..)(..)/, '$1-$2-$3'))) / DAY_MS
    return [[service, daysUnderWay, largest.class, leg.from.code, leg.to.code]]
  })
}

/**
 * Writes Zipf demand over station pairs, ranked by their number of trains, and over 13 days, nearest first.
 * @param {string} file
 * @param {{ port: number, feed: string, pairs: number, exponent: number }} options `port` is that of a server that
 *   has imported `feed`
 */
export async function writeDemand(file, { port, feed, pairs, exponent }) {
  const firstDate = day(2) // still in the future if a run passes midnight
  const client = new Client(port, CONNECTIONS)
  const sampled = samplePairs(readRuns(feed), pairs)
  const found = []
  const queue = sampled.entries()
  const work = async () => {
    for (const [n, pair] of queue) found[n] = await findTrains(client, pair, firstDate, n)
  }
  await Promise.all(Array.from({ length: CONNECTIONS }, work)).finally(() => client.close())

  const weight = (rank) => (rank + 1) ** -exponent
  const ranked = found.filter((trains) => trains.length > 0).sort((a, b) => b.length - a.length)
  const queryOf = ([, , , from, to]) => String(new URLSearchParams({ from, to }))
  writeFileSync(file, JSON.stringify({
    first_date: firstDate,
    day_weights: Array.from({ length: 13 }, (_, rank) => weight(rank)),
    pairs: ranked.map((trains, rank) => ({ query: queryOf(trains[0]), weight: weight(rank), trains })),
  }))
}

/** Options of chepiao_load for orders of 1 to 5 passengers, 1.86 on average. The shares are an assumption. */
export const parties = ['--party-sizes', '50,28,12,6,4']

/** Options of chepiao_load for passengers that the server has never seen. */
export const newTravellers = ['--fresh-travellers', 1, '--resident-ids']
