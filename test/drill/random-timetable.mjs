// Seeded generator of small timetables, and their files in each import format (see table-writer.mjs).
import { createHash } from 'node:crypto'
import { date, days, decimal, time, whole } from './table-writer.mjs'

export class Random {
  constructor(seed) {
    this.seed = seed
    this.draws = 0
  }

  between(low, high) {
    return low + (createHash('sha256').update(`${this.seed}/${this.draws++}`).digest().readUInt32LE() % (high - low + 1))
  }

  pick(values) {
    return values[this.between(0, values.length - 1)]
  }

  shuffled(values) {
    return values.map((value) => [this.between(0, 2 ** 31), value]).sort((a, b) => a[0] - b[0]).map(([, value]) => value)
  }

  // `count` of the values, in a random order.
  sample(values, count) {
    const left = [...values]
    return Array.from({ length: count }, () => left.splice(this.between(0, left.length - 1), 1)[0])
  }
}

const scripts = {
  chinese: {
    network: '青山铁路客运公司',
    places: ['青山东', '白河南', '金沙湾', '长林西', '石门北', '新桥机场', '东湖公园', '平安大道'],
    zone: 'Asia/Shanghai',
    currency: 'CNY',
  },
  latin: {
    network: 'Südbahn Grünwälder Land',
    places: ['Grünau', 'Bärenfeld', 'Sankt Jörgen', 'Vallée Neuve', 'Weißbach', 'Peñalba', 'Côte Dorée', 'Mühlental'],
    zone: 'Europe/Berlin',
    currency: 'EUR',
  },
}

// The first two stations have names that need quotes.
export function randomTimetable(random, script) {
  const { places, ...network } = scripts[script]
  const suffixes = [' "A" Hall', ', Gate; 2']
  const stations = random.sample(places, random.between(5, 8)).map((place, i) => ({ code: `S${'ABCDEFGH'[i]}X`, name: place + (suffixes[i] ?? ''), city: place }))
  const someDay = (year) => new Date(Date.UTC(year, 0, random.between(1, 365))).toISOString().slice(0, 10)
  const services = Array.from({ length: random.between(3, 7) }, (_, i) => {
    let [minutes, km] = [random.between(0, 1439), 0]
    const stops = random.sample(stations, random.between(3, 5)).map((station, n, all) => {
      const arrive = minutes
      const depart = arrive + (n === 0 || n === all.length - 1 ? 0 : random.between(1, 9))
      const stop = { station, arrive, depart, km, first: n === 0, last: n === all.length - 1, boards: n === 0 || random.between(0, 2) > 0 }
      minutes = depart + random.between(10, 240)
      km += random.between(20, 900) / 2
      return stop
    })
    const weekdays = random.sample([1, 2, 3, 4, 5, 6, 7], random.between(2, 7)).sort()
    const removed = [someDay(2031), someDay(2032), someDay(2033)]
    return { number: `G${101 + i}`, stops, weekdays, from: someDay(2020), until: someDay(2090), removed, fare: random.between(100, 99_999) }
  })
  return { ...network, stations, services }
}

const table = (header, rows) => ({ header: header.split(','), rows })
const stopRows = (timetable, row) => timetable.services.flatMap((service) => service.stops.map((stop, i) => row(service, stop, whole(i + 1))))

export function nativeFiles(timetable) {
  const { network, currency, zone, stations, services } = timetable
  return {
    'network.toml': [`name = "${network}"`, `currency = "${currency}"`, `zone = "${zone}"`],
    'formations.toml': ['extends = "built-in"', '[[class]]', 'code = "second"', `zh = "${network}"`, 'en = "Second"', 'standing_percent = 5'],
    'fares.toml': ['[[multiplier]]', `group = "${network}"`, 'permille = 1100'],
    'stations.csv': table('code,name,city,name_en', stations.map((s, i) => [s.code, s.name, s.city, i % 2 ? '' : `Halt ${i}`])),
    'services.csv': table('key,numbers,kind,days,formation', services.map((s, i) => [s.number, s.number, 'G', days(s.weekdays, s.from, s.until, s.removed), i % 2 ? '' : 'CR400AF'])),
    'stops.csv': table('key,sequence,station,arrive,depart,km,boards', stopRows(timetable, (service, stop, sequence) =>
      [service.number, sequence, stop.station.code, stop.first ? '' : time(stop.arrive), stop.last ? '' : time(stop.depart), decimal(stop.km), stop.boards ? '' : whole(0)])),
    'fares.csv': table('from,to,class,amount,kind', stations.slice(1).map((s, i) => [stations[0].code, s.code, 'second', whole(services[0].fare + i), i % 2 ? '' : 'G'])),
    'rates.csv': table('kind,class,minor_per_1000_km,minimum', [['G', 'first', whole(71_500), whole(1_500)]]),
    'bands.csv': table('kind,class,km_from,km_to,amount,berth', [['G', 'business', whole(1), whole(300), whole(services[1].fare), '']]),
    'areas.csv': table('station,area', stations.map((s, i) => [s.code, i < 3 ? 'inner' : 'outer'])),
    'area_fares.csv': table('from,to,amount,class,type', [['inner', 'outer', whole(services[2].fare), 'first', ''], ['outer', '', whole(950), '', 'child']]),
    'passengers.csv': table('type,percent', [['child', whole(50)], ['student', whole(75)]]),
  }
}

export function gtfsFiles(timetable) {
  const { network, currency, zone, stations, services } = timetable
  const weekdays = 'monday,tuesday,wednesday,thursday,friday,saturday,sunday'
  return {
    'agency.txt': table('agency_id,agency_name,agency_url,agency_timezone', [['A', network, 'https://example.org', zone]]),
    'stops.txt': table('stop_id,stop_name,stop_lat,stop_lon,location_type', stations.map((s, i) => [s.code, s.name, decimal(47.25 + i / 4), decimal(8.5), i % 2 ? '' : whole(0)])),
    'routes.txt': table('route_id,agency_id,route_short_name,route_type', services.map((s) => [`R${s.number}`, 'A', `IC${s.number.slice(1)}`, whole(2)])),
    'trips.txt': table('route_id,service_id,trip_id,trip_short_name', services.map((s) => [`R${s.number}`, `D${s.number}`, `T${s.number}`, s.number])),
    'stop_times.txt': table('trip_id,stop_sequence,stop_id,arrival_time,departure_time,shape_dist_traveled,pickup_type', stopRows(timetable, (service, stop, sequence) =>
      [`T${service.number}`, sequence, stop.station.code, time(stop.arrive), time(stop.depart), decimal(stop.km), stop.boards ? '' : whole(1)])),
    'calendar.txt': table(`service_id,${weekdays},start_date,end_date`, services.map((s) =>
      [`D${s.number}`, ...[1, 2, 3, 4, 5, 6, 7].map((day) => whole(s.weekdays.includes(day) ? 1 : 0)), date(s.from), date(s.until)])),
    'calendar_dates.txt': table('service_id,date,exception_type', services.flatMap((s) => s.removed.map((day) => [`D${s.number}`, date(day), whole(2)]))),
    'fare_attributes.txt': table('fare_id,price,currency_type,payment_method,transfers', services.map((s) => [`F${s.number}`, decimal(s.fare / 100), currency, whole(1), ''])),
    'fare_rules.txt': table('fare_id,route_id', services.map((s) => [`F${s.number}`, `R${s.number}`])),
    'transfers.txt': table('from_stop_id,to_stop_id,transfer_type,min_transfer_time', services.slice(0, 1).flatMap((s) => s.stops.map(({ station }) => [station.code, station.code, whole(2), whole(420)]))),
    'frequencies.txt': null,
  }
}

export function nationalFiles(timetable) {
  const clock = (minutes, none) => (none ? '-99:00' : time(minutes % 1440))
  return {
    'info.csv': table('tid,sno,sname,arrv_time,depart_time,day,mileage', stopRows(timetable, (service, stop, sequence) =>
      [service.number, sequence, stop.station.name, clock(stop.arrive, stop.first), clock(stop.depart, stop.last), whole(1 + Math.floor(stop.arrive / 1440)), whole(Math.floor(stop.km))])),
    'sname.txt': { rows: timetable.stations.map((s) => [s.name, s.code]) },
    'sname_city.csv': table('sname,cname', timetable.stations.map((s) => [s.name, s.city])),
  }
}

// The national tables with the 12306 station list in place of sname.txt.
export function nationalFilesWithList(timetable) {
  const records = timetable.stations.map((s, i) => `@s${i}|${s.name}|${s.code}|zhan${i}|z${i}|${i}`)
  return { ...nationalFiles(timetable), 'sname.txt': null, 'stations.txt': [`var station_names ='${records.join('')}';`] }
}
