import { reactive } from 'vue'
import { defineStore } from 'pinia'
import { api } from '@/api/endpoints'
import type { Station, Stations } from '@/api/types'
import { asPlace } from '@/features/station/wholeCity'

// Every station seen so far, by code, so that a page opened by its address can name its stations.
export const useStationStore = defineStore('stations', () => {
  const known = reactive(new Map<string, Station>())
  const answers = new Map<string, Stations>()

  async function find(query: string, signal?: AbortSignal) {
    const asked = query.trim()
    const before = answers.get(asked)
    if (before) return before
    const found = await api.stations(asked, signal)
    for (const station of found.stations) known.set(station.code, station)
    answers.set(asked, found)
    return found
  }

  // A text that names no place stands for itself.
  async function byCode(code: string): Promise<Station> {
    const seen = known.get(code)
    if (seen) return seen
    const { match } = await find(code)
    return asPlace(match ?? { code, name: code, name_en: code, kind: 'station' })
  }

  return { known, find, byCode }
})
