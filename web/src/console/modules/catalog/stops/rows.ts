import type { Stop } from '../types'
import { clockText, daySeconds, isBlank, parseKm, parseTime, placeAfter, secondsOf, timeText } from './cells'

// The rows of the stop grid, which hold what was typed, and their reading as stops.

export const textColumns = ['station', 'arrive', 'depart', 'km'] as const
export type TextColumn = (typeof textColumns)[number]

export interface StopRow extends Record<TextColumn, string> {
  id: number
  // Of the station, once it is known. Typing another name clears it.
  code: string | undefined
  boards: boolean
  alights: boolean
  // An import may have falling distances, which must not prevent other edits.
  importedKm?: string
}

// A message under `c.catalog.stops.errors`, with its values.
export type CellError = { name: string; values?: Record<string, string> }

export interface ReadRow {
  arrive?: number
  depart?: number
  metres?: number
  errors: Partial<Record<TextColumn, CellError>>
}

let lastId = 0

export const blankRow = (): StopRow => ({ id: ++lastId, station: '', code: undefined, arrive: '', depart: '', km: '', boards: true, alights: true })
export const blankRows = (count: number) => Array.from({ length: count }, blankRow)
export const isBlankRow = (row: StopRow) => textColumns.every((column) => row[column].trim() === '')

export function rowsOf(stops: Stop[], names: Record<string, string> = {}): StopRow[] {
  let previous = 0
  // The day is written only where the grid would not infer it.
  const cell = (time: string | null | undefined) => {
    const seconds = secondsOf(time)
    if (seconds === undefined) return ''
    const isInferred = placeAfter({ seconds: seconds % daySeconds, hasDay: false }, previous) === seconds
    previous = seconds
    return clockText(isInferred ? seconds % daySeconds : seconds)
  }
  return stops.map(({ station, arrive, depart, distance_m, boards = true, alights = true }) => {
    const km = distance_m === null || distance_m === undefined ? '' : String(distance_m / 1000)
    return { ...blankRow(), station: names[station] ?? station, code: station, arrive: cell(arrive), depart: cell(depart), km, importedKm: km, boards, alights }
  })
}

export function readRows(rows: StopRow[]): ReadRow[] {
  let latest = 0
  let reached = 0
  return rows.map((row) => {
    const read: ReadRow = { errors: {} }
    if (isBlankRow(row)) return read
    if (row.station.trim() === '') read.errors.station = { name: 'stationMissing' }
    for (const column of ['arrive', 'depart'] as const) {
      if (isBlank(row[column])) continue
      const time = parseTime(row[column])
      read[column] = time && placeAfter(time, latest)
      if (read[column] === undefined) read.errors[column] = time ? { name: 'timeOrder', values: { time: clockText(latest) } } : { name: 'time' }
      latest = read[column] ?? latest
    }
    if (isBlank(row.arrive) && isBlank(row.depart)) read.errors.depart = { name: 'timeMissing' }
    if (!isBlank(row.km)) {
      read.metres = parseKm(row.km)
      if (read.metres === undefined) read.errors.km = { name: 'km' }
      else if (read.metres < reached && row.km !== row.importedKm) read.errors.km = { name: 'kmOrder', values: { km: String(reached / 1000) } }
      reached = Math.max(reached, read.metres ?? 0)
    }
    return read
  })
}

// Requires rows without errors or blank ones. `codeOf` gives a row's station.
export function stopsOf(rows: StopRow[], codeOf: (row: StopRow) => string): Stop[] {
  const read = readRows(rows)
  const time = (seconds: number | undefined) => (seconds === undefined ? null : timeText(seconds))
  return rows.map((row, index) => ({
    station: codeOf(row),
    arrive: time(read[index]?.arrive),
    depart: time(read[index]?.depart),
    // Distances count from the first stop, so people leave its own out.
    distance_m: read[index]?.metres ?? (index === 0 && read[1]?.metres !== undefined ? 0 : null),
    boards: row.boards,
    alights: row.alights,
  }))
}

// A time in its usual form, or the text as it is if it is none.
export function tidyTime(typed: string): string {
  const time = parseTime(typed)
  return time ? clockText(time.seconds) : isBlank(typed) ? '' : typed
}
