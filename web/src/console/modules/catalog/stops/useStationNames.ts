import { computed, reactive, watch, type Ref } from 'vue'
import { draftsApi, keyOf } from '../api'
import type { Edit, StationMatch } from '../types'
import { useWorkingDraft } from '../workingDraft'
import { plainText } from './cells'
import type { StopRow } from './rows'

// Keeps a request's address well below the server's limit, even with Chinese names.
const namesPerRequest = 25

// The stations that the typed names of a stop list mean, and the new ones that it would create.
export function useStationNames(rows: Ref<StopRow[]>) {
  const draft = useWorkingDraft()
  const matches = reactive(new Map<string, StationMatch['stations']>())
  // The codes of stations to be created, by name.
  const newCodes = reactive(new Map<string, string>())
  watch(() => draft.stamp, () => matches.clear())

  const nameOf = (row: StopRow) => plainText(row.station)
  const openNames = computed(() => [...new Set(rows.value.filter((row) => !row.code).map(nameOf))].filter(Boolean))
  const missing = computed(() => openNames.value.filter((name) => matches.get(name)?.length === 0))
  const unknown = computed(() => missing.value.filter((name) => !newCodes.has(name)))
  const created = computed(() => missing.value.filter((name) => newCodes.has(name)))

  async function lookUp(names: string[]) {
    const wanted = names.filter((name) => !matches.has(name))
    for (let start = 0; start < wanted.length; start += namesPerRequest) {
      const found = await draft.read((id) => draftsApi.matchStations(id, wanted.slice(start, start + namesPerRequest)))
      for (const { name, stations } of found) matches.set(name, stations)
    }
  }

  // `typing` is left alone, since its name may be the start of another.
  async function resolve(typing?: () => StopRow | undefined) {
    await lookUp(openNames.value)
    for (const row of rows.value) {
      const [only, other] = row.code || row.id === typing?.()?.id ? [] : (matches.get(nameOf(row)) ?? [])
      if (only && !other) Object.assign(row, { code: only.code, station: only.name })
    }
  }

  // Proposes a free code for each unknown name: its first letters, or a number if it has no Latin ones.
  async function createUnknown() {
    let number = (await draft.list('stations', { limit: 1 })).total
    for (let round = 1; unknown.value.length > 0; ++round) {
      const proposed = unknown.value.map((name): [string, string] => {
        const letters = name.normalize('NFD').toUpperCase().replace(/[^A-Z]/g, '').slice(0, 3)
        return [name, letters.length > 1 ? `${letters}${round > 1 ? round : ''}` : `S${String(++number).padStart(3, '0')}`]
      })
      await lookUp(proposed.map(([, code]) => code))
      for (const [name, code] of proposed) {
        const isTaken = matches.get(code)?.some((station) => station.code === code) || [...newCodes.values()].includes(code)
        if (!isTaken) newCodes.set(name, code)
      }
    }
  }

  const codeOf = (row: StopRow) => row.code ?? (created.value.includes(nameOf(row)) ? plainText(newCodes.get(nameOf(row)) ?? '') : undefined)
  const matchesOf = (row: StopRow) => (codeOf(row) === undefined ? matches.get(nameOf(row)) : undefined)

  // Whether the code that was typed for a new station is empty, or that of another station.
  function isBadCode(name: string): boolean {
    const code = plainText(newCodes.get(name) ?? '')
    const isRepeated = created.value.some((other) => other !== name && plainText(newCodes.get(other) ?? '') === code)
    return code === '' || isRepeated || matches.get(code)?.some((station) => station.code === code) === true
  }

  const checkCodes = () => lookUp(created.value.map((name) => plainText(newCodes.get(name) ?? '')).filter(Boolean))
  const edits = (): Edit[] =>
    created.value.map((name) => ({ collection: 'stations', key: keyOf(plainText(newCodes.get(name) ?? '')), value: { name } }))

  return { unknown, created, newCodes, resolve, createUnknown, codeOf, matchesOf, isBadCode, checkCodes, edits }
}
