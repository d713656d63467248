// A GTFS feed with tickets sold is imported again under other trip ids, exported, and published.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { Client, day, traveller } from './client.mjs'
import { saveFiles } from './imported.mjs'
import { missingData, realData } from './real-data.mjs'
import { newFolder, removeFolder, run, Server } from './server.mjs'
import { unzip } from './zip-reader.mjs'

export const title = 'feeds: new trip ids affect no ticket, and an export sells the same journeys'

const realFeeds = ['gtfs-thsr-2016', 'gtfs-via-2024', 'gtfs-caltrain-2023', 'gtfs-db-fernverkehr-2026']
const said = (done) => `${done.code} ${done.out.slice(-600)}${done.err}`

// Two of its trains have no number, and two trips form one service.
const smallFeed = {
  'agency.txt': 'agency_name,agency_url,agency_timezone\nNorth,https://north.example,Asia/Shanghai\n',
  'routes.txt': 'route_id,route_short_name,route_type\nR,IC,2\n',
  'stops.txt': 'stop_id,stop_name,stop_lat,stop_lon,zone_id\nA,Aton,30,110,1\nB,Beton,31,110,1\nC,Ceton,32,110,2\n',
  'calendar.txt': 'service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date\n' +
    'all,1,1,1,1,1,1,1,20200101,20591231\nweek,1,1,1,1,1,0,0,20200101,20591231\nend,0,0,0,0,0,1,1,20200101,20591231\n',
  'trips.txt': 'route_id,service_id,trip_id,trip_short_name\nR,all,t-8,801\nR,all,t-10,\nR,week,t-12,\nR,end,t-12e,\n',
  'stop_times.txt': 'trip_id,arrival_time,departure_time,stop_id,stop_sequence\n' + ['8', '10', '12', '12e'].flatMap((id) =>
    [...'ABC'].map((stop, i) => `t-${id},${parseInt(id) + i}:00:00,${parseInt(id) + i}:02:00,${stop},${i}\n`)).join(''),
  'fare_attributes.txt': 'fare_id,price,currency_type,payment_method,transfers\nnear,12.50,CNY,1,0\nfar,30,CNY,1,0\n',
  'fare_rules.txt': 'fare_id,origin_id,destination_id\nnear,1,1\nfar,1,2\n',
}

// Rows of raw fields, the header first. No field of these feeds has a line end.
const rowsOf = (text) => text.replace(/^\uFEFF/, '').trimEnd().split(/\r?\n/).map((line) => [...`,${line}`.matchAll(/,("(?:[^"]|"")*"|[^,]*)/g)].map((found) => found[1]))
const columnOf = (text, name) => {
  const [head, ...rows] = rowsOf(text)
  return rows.map((row) => row[head.indexOf(name)])
}

function shuffled(items) {
  let seed = 1
  return items.map((item) => [seed = (seed * 48_271) % 2_147_483_647, item]).sort((a, b) => a[0] - b[0]).map(([, item]) => item)
}

// The feed with new values in the columns whose names match, and with those tables in another order.
function edited(files, columns, change) {
  return Object.fromEntries(Object.entries(files).map(([name, text]) => {
    const [head, ...rows] = rowsOf(text)
    if (!head.some((column) => columns.test(column))) return [name, text]
    const changed = rows.map((row) => row.map((value, i) => (columns.test(head[i]) && value ? change(value) : value)))
    return [name, [head, ...shuffled(changed)].map((row) => `${row.join(',')}\n`).join('')]
  }))
}

// Moves the calendars by whole weeks, so that most of them have just begun.
function current(files) {
  const time = (date) => Date.parse(date.replace(/(....)(..)(..)/, '$1-$2-$3'))
  const starts = columnOf(files['calendar.txt'], 'start_date').sort()
  const week = 7 * 86_400_000
  const shift = Math.floor((Date.now() - time(starts[starts.length >> 1])) / week) * week
  return edited(files, /^(start_date|end_date|date)$/, (date) => new Date(time(date) + shift).toISOString().slice(0, 10).replaceAll('-', ''))
}

function renamings(files) {
  const ids = columnOf(files['trips.txt'], 'trip_id')
  const mixed = shuffled(ids)
  const renamed = (to) => {
    const names = new Map(mixed.map((id, i) => [id, to(id, i)]))
    return edited(files, /trip_id$/, (id) => names.get(id) ?? id)
  }
  return {
    'with a prefix': renamed((id) => `new-${id}`),
    'numbered in another order': renamed((_, i) => String(i + 1)),
    'swapped between trips': renamed((_, i) => mixed[(i + 1) % mixed.length]),
  }
}

async function withShop(data, use) {
  const server = new Server(data, '--open-orders-per-account', '1000')
  await server.start()
  const client = new Client(server.port)
  try {
    return await use(client)
  } finally {
    client.close()
    await server.stop()
  }
}

// Searches between the first two stops, and between the ends, of some published trips.
function searchesIn(published, count) {
  const stops = new Map()
  const codes = columnOf(published['stop_times.txt'], 'stop_id')
  columnOf(published['stop_times.txt'], 'trip_id').forEach((trip, i) => stops.set(trip, [...stops.get(trip) ?? [], codes[i]]))
  return shuffled([...stops.values()]).slice(0, count).flatMap((calls, i) => [calls[1], calls.at(-1)].map((to, k) =>
    `/api/v1/journeys?from=${encodeURIComponent(calls[0])}&to=${encodeURIComponent(to)}&date=${day(2 + (2 * i + k) % 7)}&changes=${k}`))
}

async function journeysOf(client, searches) {
  const found = []
  for (const search of searches) found.push(...(await client.call('GET', search)).body.journeys ?? [])
  return found
}

// What a passenger sees of journeys, without ids and free seats.
const offers = (journeys) => journeys.map((journey) => JSON.stringify(journey, (key, value) => (['departure_id', 'available', 'standing'].includes(key) ? undefined : value))).sort()

async function sell(client, token, journeys) {
  const orders = []
  for (const { legs: [leg], classes } of journeys.filter((each) => each.legs.length === 1 && each.classes.length > 0)) {
    const held = await client.hold(token, { legs: [{ departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: classes[0].class }], passengers: [traveller(orders.length)] })
    if (held.status === 201) orders.push((await client.pay(token, held.body.order_id)).body.order_id)
    if (orders.length === 500) break
  }
  return orders
}

async function drillFeed(check, folder, name, files, searchCount) {
  const data = join(folder, name)
  const load = (feed) => run('import', 'gtfs', saveFiles(folder, Object.entries(feed)), '--data', data, '--json')
  const first = load(files)
  check(`${name} is imported`, first.code === 0, said(first))
  const { searches, sold } = await withShop(data, async (client) => {
    const token = await client.signIn('planner')
    run('staff', 'appoint', 'planner', '--data', data)
    const published = await client.call('GET', '/api/v1/gtfs.zip')
    const again = () => client.call('GET', '/api/v1/gtfs.zip', { headers: { 'if-none-match': published.headers.etag } })
    check('gtfs.zip is public, and is not sent twice', published.headers['content-type'] === 'application/zip' && (await again()).status === 304)
    const searches = searchesIn(unzip(published.bytes), searchCount)
    const orders = await sell(client, token, shuffled(await journeysOf(client, searches)))
    const seen = async () => {
      const shown = []
      for (const id of orders) shown.push((await client.call('GET', `/api/v1/orders/${id}`, { token })).body)
      return shown
    }
    const before = await seen()
    const sold = await journeysOf(client, searches)
    check(`${orders.length} tickets are sold`, orders.length >= 3 && before.every((order) => order.tickets[0].status === 'TICKETED'))
    for (const [how, feed] of Object.entries(renamings(files))) {
      const done = load(feed)
      const unaffected = done.code === 0 && JSON.parse(done.out).impact.departures === 0
      check(`ids ${how}: no departure is affected, and no order changes`, unaffected && isDeepStrictEqual(await seen(), before), said(done))
      check(`ids ${how}: searches find the same departures`, isDeepStrictEqual(await journeysOf(client, searches), sold))
    }
    check('gtfs.zip follows the version in force', (await again()).status === 200)
    writeFileSync(`${data}.zip`, (await client.call('GET', '/api/v1/admin/catalog/versions/1/export', { token })).bytes)
    const back = run('import', 'native', `${data}.zip`, '--data', data, '--json')
    check('importing the export of version 1 affects nothing', back.code === 0 && JSON.parse(back.out).impact.departures === 0 && isDeepStrictEqual(await seen(), before), said(back))
    return { searches, sold }
  })
  const copied = run('import', 'native', `${data}.zip`, '--data', `${data}-copy`, '--json')
  const found = await withShop(`${data}-copy`, (client) => journeysOf(client, searches))
  check(`in an empty folder it sells the same ${sold.length} journeys at the same prices`, isDeepStrictEqual(offers(found), offers(sold)), said(copied))
}

export async function drill(check, { short, skip }) {
  const folder = newFolder('feeds')
  await drillFeed(check, folder, 'small', smallFeed, 3)
  for (const name of short ? [] : realFeeds) {
    const archive = realData(`${name}/${name}.zip`)
    if (archive) await drillFeed(check, folder, name, current(unzip(readFileSync(archive))), 100)
    else skip(name, missingData(name))
  }
  removeFolder(folder)
}
