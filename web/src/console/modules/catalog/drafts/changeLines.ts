import { shownTime } from '../stops/cells'
import type { DraftChange, Stop } from '../types'

// The fields that an edit changes, as lines for people to read.

export interface ChangeLine {
  label: string
  before: string
  after: string
}

export interface Wording {
  // The label of a field, which lies within the field `parent`.
  field: (name: string, parent: string) => string
  // The text of a value, for those that need more than String gives.
  value: (name: string, value: unknown, parent: string) => string | undefined
  stop: (stop: Stop) => string
}

type Fields = Map<string, string>

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null

export const stopTimes = ({ arrive, depart }: Stop) => [shownTime(arrive), shownTime(depart)].filter(Boolean).join(' – ')

// Stops are told by their station, so that an inserted one does not show all later ones as changed.
function addStops(out: Fields, stops: Stop[], names: Record<string, string>, wording: Wording) {
  for (const stop of stops) {
    const name = names[stop.station] ?? stop.station
    let label = name
    for (let visit = 2; out.has(label); ++visit) label = `${name} (${visit})`
    out.set(label, wording.stop(stop))
  }
}

function flatten(entity: unknown, names: Record<string, string>, wording: Wording): Fields {
  const out: Fields = new Map()
  const add = (path: string[], name: string, value: unknown, parent = '') => {
    if (value === null || value === undefined) return
    const text = wording.value(name, value, parent)
    if (text !== undefined) out.set(path.join(' › '), text)
    else if (name === 'stops' && Array.isArray(value)) addStops(out, value as Stop[], names, wording)
    else if (Array.isArray(value) && !value.some(isRecord)) out.set(path.join(' › '), value.join(', '))
    else if (Array.isArray(value)) value.forEach((item, index) => add([...path.slice(0, -1), `${path.at(-1)} ${index + 1}`], name, item, parent))
    else if (isRecord(value)) for (const [inner, item] of Object.entries(value)) add([...path, wording.field(inner, name)], inner, item, name)
    else out.set(path.join(' › '), String(value))
  }
  add([], '', entity)
  return out
}

export function changeLines({ before, after, station_names }: Pick<DraftChange, 'before' | 'after' | 'station_names'>, wording: Wording): ChangeLine[] {
  const [old, now] = [flatten(before, station_names, wording), flatten(after, station_names, wording)]
  return [...new Set([...now.keys(), ...old.keys()])]
    .map((label) => ({ label, before: old.get(label) ?? '', after: now.get(label) ?? '' }))
    .filter((line) => line.before !== line.after)
}
