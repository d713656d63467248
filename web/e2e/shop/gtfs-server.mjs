// A server for a small railway that is imported from GTFS, with an `owner` and an inbox for its emails.
import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { run } from '../../../test/drill/server.mjs'
import { apiClient, demoPassword, signInToApi } from '../console/harness.mjs'
import { startServer as startEmptyServer } from '../console/server.mjs'

const feedOf = (trains) => ({
  agency: ['agency_id,agency_name,agency_url,agency_timezone', 'coast,Coast Rail,https://example.org,Europe/London'],
  stops: ['stop_id,stop_name,stop_lat,stop_lon', 'HAR,Harbour,50.70,-3.50', 'MOO,Moorside,50.60,-3.90', 'CLI,Cliff End,50.40,-4.10'],
  routes: ['route_id,agency_id,route_short_name,route_type', 'main,coast,Coast,2'],
  calendar: ['service_id,monday,tuesday,wednesday,thursday,friday,saturday,sunday,start_date,end_date', `daily,1,1,1,1,1,1,1,20200101,${new Date().getFullYear() + 1}1231`],
  trips: ['route_id,service_id,trip_id,trip_short_name', ...Object.keys(trains).map((train) => `main,daily,${train},${train}`)],
  stop_times: [
    'trip_id,arrival_time,departure_time,stop_id,stop_sequence',
    ...Object.entries(trains).flatMap(([train, stops]) => Object.entries(stops).map(([stop, time], i) => `${train},${time}:00,${time}:00,${stop},${i + 1}`)),
  ],
  fare_attributes: ['fare_id,price,currency_type,payment_method,transfers', 'single,12.50,GBP,1,0'],
  fare_rules: ['fare_id,route_id', 'single,main'],
})

// `trains` run daily: {101: {HAR: '09:00', MOO: '09:20'}}.
export async function startGtfsServer(trains) {
  const inbox = await new Inbox().start()
  const server = await startEmptyServer({ empty: true, flags: inbox.flags() })
  const { data } = server.program
  const folder = join(data, '..', 'gtfs')
  mkdirSync(folder)
  for (const [name, rows] of Object.entries(feedOf(trains))) writeFileSync(join(folder, `${name}.txt`), rows.join('\n'))
  await apiClient(server.url)('POST', '/accounts', { username: 'owner', password: demoPassword, email: 'owner@example.org' })
  // The stories need this preset's students, accompanied children and refund fees.
  for (const command of [['import', 'gtfs', folder, '--preset', 'china-railway'], ['staff', 'appoint', 'owner']]) {
    const { code, out, err } = run(...command, '--data', data)
    if (code !== 0) await server.stop().then(() => assert.fail(out + err))
  }
  await (await signInToApi(server.url, 'owner')).api('PUT', '/admin/languages', { languages: ['zh', 'en'] })
  return { ...server, inbox }
}
