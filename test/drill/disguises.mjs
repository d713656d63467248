// Ways to write a GTFS feed differently without changing anything for a passenger. Each changes its tables in place.
import { day } from './client.mjs'
import { compact, daysLater, groupedBy, secondsOf, shiftCalls, weekdays } from './gtfs-tables.mjs'

function rename(random, tables, table, column, referring) {
  const ids = random.shuffled([...new Set(table.flatMap((name) => (tables[name] ?? []).map((row) => row[column])))])
  const mark = random.between(100, 999)
  const idFor = random.pick([(id) => `v${mark}:${id}`, (_, i) => String(i + 1), (_, i) => ids[(i + 1) % ids.length]])
  const names = new Map(ids.map((id, i) => [id, idFor(id, i)]))
  for (const rows of Object.values(tables)) {
    const columns = [...new Set(rows.flatMap(Object.keys))].filter((name) => referring.test(name))
    for (const row of rows) for (const name of columns) row[name] = names.get(row[name]) ?? row[name]
  }
}

// A copy of a calendar that runs so many days later.
function shiftedService(tables, id, days) {
  const shifted = `${id}${days > 0 ? '+' : ''}${days}d`
  if ([...tables.calendar, ...tables.calendar_dates ?? []].some((row) => row.service_id === shifted)) return shifted
  for (const row of tables.calendar.filter((each) => each.service_id === id)) {
    const turned = Object.fromEntries(weekdays.map((name, i) => [name, row[weekdays[(i - days + 7) % 7]]]))
    tables.calendar.push({ ...turned, service_id: shifted, start_date: daysLater(row.start_date, days), end_date: daysLater(row.end_date, days) })
  }
  for (const row of (tables.calendar_dates ?? []).filter((each) => each.service_id === id)) tables.calendar_dates.push({ ...row, service_id: shifted, date: daysLater(row.date, days) })
  return shifted
}

// Two calendars that share the days of one, the second from `split`.
function splitService(tables, id, split) {
  const parts = [`${id}<`, `${id}>`]
  if ([...tables.calendar, ...tables.calendar_dates ?? []].some((row) => parts.includes(row.service_id))) return parts
  for (const row of tables.calendar.filter((each) => each.service_id === id)) {
    tables.calendar.push({ ...row, service_id: parts[0], end_date: daysLater(split, -1) }, { ...row, service_id: parts[1], start_date: split })
  }
  for (const row of (tables.calendar_dates ?? []).filter((each) => each.service_id === id)) tables.calendar_dates.push({ ...row, service_id: parts[row.date < split ? 0 : 1] })
  return parts
}

// Around a change of the clocks, 25:00 is not 01:00 of the next day.
function keepsItsClocks(timeZone) {
  const offsetAt = (days) => new Date(Date.now() + days * 86_400_000).toLocaleString('en', { timeZone, timeZoneName: 'longOffset' }).split('GMT')[1]
  return offsetAt(-7) === offsetAt(21)
}

export const disguises = {
  'stop ids': (random, tables) => {
    delete tables.translations
    rename(random, tables, ['stops'], 'stop_id', /stop_id$|^parent_station$/)
  },
  'trip ids': (random, tables) => rename(random, tables, ['trips'], 'trip_id', /trip_id$/),
  'route ids': (random, tables) => rename(random, tables, ['routes'], 'route_id', /route_id$/),
  'route names': (random, tables) => {
    const mark = random.between(10, 99)
    for (const row of tables.routes) row.route_short_name = `${row.route_short_name || 'Line'} ${mark}`
  },
  'two periods': (random, tables) => {
    const split = compact(day(random.between(4, 14)))
    const spanning = new Set(tables.calendar.filter((row) => row.start_date < split && row.end_date >= split).map((row) => row.service_id))
    const named = new Set([...tables.transfers ?? [], ...tables.frequencies ?? []].flatMap((row) => [row.trip_id, row.from_trip_id, row.to_trip_id]))
    const calls = groupedBy(tables.stop_times, 'trip_id')
    for (const trip of tables.trips.filter((row) => calls.has(row.trip_id) && spanning.has(row.service_id) && !named.has(row.trip_id) && random.between(0, 1) === 0)) {
      const [first, second] = splitService(tables, trip.service_id, split)
      let id = `${trip.trip_id}>`
      while (calls.has(id)) id += `${split}>` // a published feed has the ids of an earlier split
      tables.trips.push({ ...trip, trip_id: id, service_id: second })
      tables.stop_times.push(...calls.get(trip.trip_id).map((call) => ({ ...call, trip_id: id })))
      trip.service_id = first
    }
  },
  'calendar ids': (random, tables) => rename(random, tables, ['calendar', 'calendar_dates'], 'service_id', /^service_id$/),

  // Stops of one name share their new parent.
  'new parents': (random, tables) => {
    const called = new Set(tables.stop_times.map((row) => row.stop_id))
    const loose = tables.stops.filter((row) => !row.parent_station && row.location_type !== '1')
    for (const [name, stops] of groupedBy(loose, 'stop_name')) {
      if (random.between(0, 3) === 0) continue
      const served = stops.find((row) => called.has(row.stop_id)) ?? stops[0]
      const parent = { ...served, stop_id: `place-${served.stop_id}`, stop_name: name, location_type: '1', zone_id: '' }
      tables.stops.push(parent)
      for (const stop of stops) stop.parent_station = parent.stop_id
    }
  },
  'no parents': (_, tables) => {
    const called = new Set(tables.stop_times.map((row) => row.stop_id))
    const byId = groupedBy(tables.stops, 'stop_id')
    for (const row of tables.stops) row.stop_timezone ||= byId.get(row.parent_station)?.[0].stop_timezone
    tables.stops = tables.stops.filter((row) => called.has(row.stop_id)).map((row) => ({ ...row, parent_station: '' }))
    delete tables.transfers
  },

  'service days': (random, tables) => {
    if (!keepsItsClocks(tables.agency[0].agency_timezone)) return
    const calls = groupedBy(tables.stop_times, 'trip_id')
    for (const trip of tables.trips.filter((row) => calls.has(row.trip_id) && random.between(0, 1) === 0)) {
      const own = calls.get(trip.trip_id)
      const days = own.every((call) => !call.arrival_time || secondsOf(call.arrival_time) >= 86_400) ? 1 : -1
      shiftCalls(own, -days * 86_400)
      trip.service_id = shiftedService(tables, trip.service_id, days)
    }
  },
  'order of rows': (random, tables) => {
    for (const name of Object.keys(tables)) if (name !== 'agency') tables[name] = random.shuffled(tables[name])
  },
  'no fares': (_, tables) => {
    for (const name of Object.keys(tables)) if (name.startsWith('fare')) delete tables[name]
  },
  'no optional files': (_, tables) => {
    for (const name of ['feed_info', 'translations', 'shapes']) delete tables[name]
    for (const row of tables.stop_times) delete row.shape_dist_traveled
  },
}

// A copy of the feed with some of the disguises, and their names.
export function disguised(random, feed, always = []) {
  const tables = structuredClone(feed)
  const names = random.shuffled(Object.keys(disguises).filter((name) => always.includes(name) || random.between(0, 1) === 0))
  for (const name of names) disguises[name](random, tables)
  return { tables, names }
}
