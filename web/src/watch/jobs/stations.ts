// The ticket server's stations, for the picker and for the names on job cards.
import { reactive, ref } from 'vue'
import type { Station, Stations } from '@/api/types'
import { asPlace } from '@/features/station/wholeCity'
import { api } from '../api'

// While the server cannot be reached, names count as typed, so that a job can still be created.
export const stationsUnavailable = ref(false)

const typedStation = (text: string): Station => asPlace({ code: text, name: text, name_en: text, kind: 'station' })

export async function findStations(query: string, signal?: AbortSignal): Promise<Stations> {
  const text = query.trim()
  try {
    const found = await api.stations(text, signal)
    stationsUnavailable.value = false
    return found
  } catch (error) {
    if (signal?.aborted) throw error
    stationsUnavailable.value = true
    return { stations: text ? [typedStation(text)] : [], more: false, match: null, ambiguous: false, suggestions: [] }
  }
}

const known = reactive(new Map<string, Station>())
const requested = new Set<string>()

// The place that a job's text names. It stands for itself until the server has responded, and its code stays that text.
export function stationOf(text: string): Station {
  if (!requested.has(text)) {
    requested.add(text)
    api.stations(text).then(
      ({ match }) => match && known.set(text, asPlace({ ...match, code: text })),
      () => setTimeout(() => requested.delete(text), 10_000),
    )
  }
  return known.get(text) ?? typedStation(text)
}
