// An operator's everyday changes to a feed in the native format, for files without quoted fields in the edited columns.
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const seconds = (time) => time.split(':').reduce((sum, part, i) => sum + Number(part) * [3600, 60, 1][i], 0)
const clock = (s) => [Math.floor(s / 3600), Math.floor(s / 60) % 60, s % 60].map((part) => String(part).padStart(2, '0')).join(':')

class Table {
  constructor(file) {
    const [head, ...lines] = readFileSync(file, 'utf8').replace(/^\uFEFF/, '').trimEnd().split(/\r?\n/)
    this.columns = head.split(',')
    const fieldsOf = (line) => [...line.matchAll(/(?:^|,)("(?:[^"]|"")*"|[^,]*)/g)].map((found) => found[1])
    this.rows = lines.map((line) => Object.fromEntries((line.includes('"') ? fieldsOf(line) : line.split(',')).map((value, i) => [this.columns[i], value])))
  }

  text() {
    return [this.columns, ...this.rows.map((row) => this.columns.map((name) => row[name] ?? ''))].map((fields) => `${fields.join(',')}\n`).join('')
  }
}

export class Feed {
  constructor(folder) {
    this.folder = folder
    this.tables = Object.fromEntries(['stations', 'services', 'stops', 'rates'].map((name) => [name, new Table(join(folder, `${name}.csv`))]))
  }

  stopsOf(number) {
    const { key } = this.tables.services.rows.find((row) => row.numbers.split('/').includes(number))
    return this.tables.stops.rows.filter((row) => row.key === key)
  }

  raiseFares(percent) {
    for (const row of this.tables.rates.rows) row.minor_per_1000_km = Math.round((row.minor_per_1000_km * (100 + percent)) / 100)
  }

  retime(number, minutes) {
    for (const row of this.stopsOf(number)) {
      for (const name of ['arrive', 'depart']) if (row[name]) row[name] = clock(seconds(row[name]) + 60 * minutes)
    }
  }

  addStation(code) {
    this.tables.stations.rows.push({ code, name: `Halt ${code}` })
  }

  // Halfway between the first two stops, so that the index of every later stop changes.
  addStop(number, station) {
    const [first, ...later] = this.stopsOf(number)
    const time = clock(Math.floor((seconds(first.depart) + seconds(later[0].arrive)) / 2))
    const added = { key: first.key, sequence: later[0].sequence, station, arrive: time, depart: time, km: Math.floor((Number(first.km) + Number(later[0].km)) / 2) }
    for (const row of later) row.sequence = Number(row.sequence) + 1
    this.tables.stops.rows.splice(this.tables.stops.rows.indexOf(first) + 1, 0, added)
  }

  saveAs(folder) {
    cpSync(this.folder, folder, { recursive: true })
    for (const [name, table] of Object.entries(this.tables)) writeFileSync(join(folder, `${name}.csv`), table.text())
    return folder
  }
}
