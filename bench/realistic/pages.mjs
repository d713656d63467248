// The requests of the shop's results pages, as files for `chepiao_load --pages`. See bench/README.md.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Client, day } from '../../test/drill/client.mjs'
import { folder } from '../programs.mjs'

// More than a run asks for, or a return would repeat more often than it does in life.
const PAGES_PER_PAIR = 400
const PAGES_COPIED = 500
const KINDS = { direct: { pairs: 500 }, changes: { pairs: 20, changes: 2 } }
const DATES = Array.from({ length: 15 }, (_, ahead) => day(ahead))

export const pageKinds = Object.keys(KINDS)
/** @param {string} kind */
export const pagesFile = (kind) => join(folder, `${kind}.pages`)

let state = 1
const fraction = () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647
const below = (count) => Math.floor(fraction() * count)
const oneOf = (values) => values[below(values.length)]
const zipfRank = (count) => Math.floor((count + 1) ** fraction()) - 1

/** @returns {{ when: Record<string, string>, earliest: number }} a page's criteria of time, and the first day of its date strip */
function drawTime(ahead) {
  const kind = fraction()
  if (kind >= 0.2) return { when: {}, earliest: 1 }
  if (kind >= 0.1) return { when: { depart_after: oneOf(['08:00', '12:00', '18:00']) }, earliest: 1 }
  const outward = Math.max(ahead - below(7), 1)
  const arrival = new Date(Date.parse(`${DATES[outward]}T08:00:00+08:00`) + below(14 * 60) * 60_000)
  return { when: { not_before: arrival.toISOString() }, earliest: outward }
}

/** @returns {string[]} the requests of one page */
function drawPage(pairs, changes) {
  const places = oneOf(pairs[zipfRank(pairs.length)])
  const ahead = 2 + zipfRank(13)
  const { when, earliest } = drawTime(ahead)
  const path = (name, more) => `/api/v1/${name}?${new URLSearchParams({ ...places, date: DATES[ahead], ...more })}`
  const criteria = { ...when, passengers: 1, ...(changes && { changes }) }
  return [
    path('journeys', when),
    ...(changes ? [path('journeys', criteria)] : []),
    path('lowest-fares', { ...criteria, date: DATES[Math.max(Math.min(ahead - 3, 8), earliest)], days: 7 }),
    path('alerts'),
  ]
}

/**
 * Writes the pages of a demand's busiest pairs, by station and by city.
 * @param {string} demandFile
 * @param {number} port of a server with that timetable
 */
export async function writePages(demandFile, port) {
  const client = new Client(port)
  const cityOf = async (code) => {
    const { stations } = (await client.call('GET', `/api/v1/stations?q=${code}`)).body
    return stations.find((each) => each.code === code).city || code
  }
  const pairs = []
  for (const { query } of JSON.parse(readFileSync(demandFile, 'utf8')).pairs.slice(0, KINDS.direct.pairs)) {
    const stations = Object.fromEntries(new URLSearchParams(query))
    const cities = { from: await cityOf(stations.from), to: await cityOf(stations.to) }
    pairs.push(cities.from === cities.to ? [stations] : [stations, cities])
  }
  client.close()
  for (const [name, kind] of Object.entries(KINDS)) {
    const busiest = pairs.slice(0, kind.pairs)
    const pages = Array.from({ length: PAGES_PER_PAIR * pairs.length }, () => drawPage(busiest, kind.changes).join(' '))
    writeFileSync(pagesFile(name), pages.join('\n'))
  }
}

/**
 * Saves a server's compressed responses to some pages of a kind, for nginx.
 * @param {string} kind
 * @param {number} port
 * @returns {Promise<string>} a file of the same pages, with the paths of the copies
 */
export async function copyPages(kind, port) {
  const client = new Client(port)
  mkdirSync(join(folder, 'files'), { recursive: true })
  const pages = readFileSync(pagesFile(kind), 'utf8').split('\n', PAGES_COPIED).map((page) => page.split(' '))
  const copies = new Map()
  for (const path of new Set(pages.flat())) {
    // Each from an address of its own, or the rate limit would refuse them.
    const headers = { 'accept-encoding': 'gzip', 'x-forwarded-for': `198.19.${255 - (copies.size >> 8)}.${copies.size % 256}` }
    const { status, bytes } = await client.call('GET', path, { headers, isRead: false })
    if (status !== 200) throw new Error(`${path}: ${status}`)
    copies.set(path, `/files/${kind}-${copies.size}`)
    writeFileSync(join(folder, copies.get(path)), bytes, { mode: 0o644 })
  }
  client.close()
  const file = pagesFile(`${kind}-copies`)
  writeFileSync(file, pages.map((page) => page.map((path) => copies.get(path)).join(' ')).join('\n'))
  return file
}
