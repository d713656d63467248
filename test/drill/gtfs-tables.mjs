// GTFS feeds as tables, each a list of rows with their values by column name.

function rowsOf(text) {
  const [head, ...rows] = text.replace(/^\uFEFF/, '').trimEnd().split(/\r?\n/).map((line) =>
    [...`,${line}`.matchAll(/,("(?:[^"]|"")*"|[^,]*)/g)].map(([, field]) => (field.startsWith('"') ? field.slice(1, -1).replaceAll('""', '"') : field)))
  return rows.map((row) => Object.fromEntries(head.map((name, i) => [name.trim(), row[i] ?? ''])))
}

function textOf(rows) {
  const head = [...new Set(rows.flatMap(Object.keys))]
  const field = (value) => (/[",]/.test(value ?? '') ? `"${value.replaceAll('"', '""')}"` : value ?? '')
  return [head, ...rows.map((row) => head.map((name) => row[name]))].map((row) => `${row.map(field).join(',')}\n`).join('')
}

// No field may have a line end.
export const tablesOf = (files) => Object.fromEntries(Object.entries(files).filter(([name]) => name.endsWith('.txt')).map(([name, text]) => [name.slice(0, -4), rowsOf(text)]))

// As a list of [name, content].
export const filesOf = (tables, extension = 'txt') => Object.entries(tables).filter(([, rows]) => rows.length > 0).map(([name, rows]) => [`${name}.${extension}`, textOf(rows)])

export const weekdays = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday']
export const compact = (date) => date.replaceAll('-', '')
const timeOf = (date) => Date.parse(date.replace(/(....)(..)(..)/, '$1-$2-$3'))
export const daysLater = (date, days) => compact(new Date(timeOf(date) + days * 86_400_000).toISOString().slice(0, 10))
export const secondsOf = (time) => time.split(':').reduce((sum, part) => sum * 60 + Number(part), 0)
export const clock = (seconds) => [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60].map((part) => String(part).padStart(2, '0')).join(':')

export function groupedBy(rows, column) {
  const groups = new Map()
  for (const row of rows) groups.has(row[column]) ? groups.get(row[column]).push(row) : groups.set(row[column], [row])
  return groups
}

export function shiftCalls(calls, seconds) {
  for (const call of calls) {
    for (const column of ['arrival_time', 'departure_time']) call[column] &&= clock(secondsOf(call[column]) + seconds)
  }
}

// Moves the calendars by whole weeks, so that most of them have just begun.
export function madeCurrent(tables) {
  const starts = tables.calendar.map((row) => row.start_date).sort()
  const days = 7 * Math.floor((Date.now() - timeOf(starts[starts.length >> 1])) / (7 * 86_400_000))
  const moved = structuredClone(tables)
  for (const row of [...moved.calendar, ...moved.calendar_dates ?? []]) {
    for (const column of ['start_date', 'end_date', 'date']) if (row[column]) row[column] = daysLater(row[column], days)
  }
  return moved
}

// Trains 101 (t1) and 102 (t2) of Valley Lines: A 12:00, B 13:00, C 14:00, D 15:00, and back from 16:00. A has two platforms.
export function valleyLines({ numbers = [1, 2, 3, 4], type = '2' } = {}) {
  const calls = (trip, stops, hour) => stops.map((stop, i) => ({ trip_id: trip, arrival_time: `${hour + i}:00:00`, departure_time: `${hour + i}:00:00`, stop_id: stop, stop_sequence: String(numbers[i]) }))
  const stop = (id, name, north, more) => ({ stop_id: id, stop_name: name, stop_lat: String(50 + north), stop_lon: '8', ...more })
  return {
    agency: [{ agency_id: 'vl', agency_name: 'Valley Lines', agency_url: 'https://example.org/', agency_timezone: 'Asia/Shanghai' }],
    stops: [
      stop('A', 'Ashford Cross', 0, { location_type: '1' }), ...['1', '4'].map((code) => stop(`A${code}`, 'Ashford Cross', 0, { parent_station: 'A', platform_code: code })),
      stop('B', 'Birchwood', 0.5), stop('C', 'Cedar Falls', 1), stop('D', 'Dunmore', 1.5),
    ],
    routes: [{ route_id: 'r1', agency_id: 'vl', route_short_name: 'V1', route_long_name: 'Ashford Cross - Dunmore', route_type: type }],
    calendar: [{ service_id: 'all', ...Object.fromEntries(weekdays.map((name) => [name, '1'])), start_date: '20200101', end_date: '20591231' }],
    trips: [['t1', '101', '0'], ['t2', '102', '1']].map(([id, number, direction]) => ({ route_id: 'r1', service_id: 'all', trip_id: id, trip_short_name: number, direction_id: direction })),
    stop_times: [...calls('t1', ['A1', 'B', 'C', 'D'], 12), ...calls('t2', ['D', 'C', 'B', 'A1'], 16)],
    fare_attributes: [{ fare_id: 'flat', price: '20.00', currency_type: 'EUR', payment_method: '1', transfers: '0' }],
  }
}
