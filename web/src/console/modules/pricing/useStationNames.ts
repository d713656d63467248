import { shallowReactive } from 'vue'
import { placeName } from '@/i18n/placeName'
import { keyOf } from '../catalog/api'
import { useWorkingDraft } from '../catalog/workingDraft'

const lookupsMax = 50

// The name of a station in the working draft, by code. It is the code until the name has been fetched.
export function useStationNames() {
  const draft = useWorkingDraft()
  const stations = shallowReactive(new Map<string, { name: string; name_en?: string }>())
  const requested = new Set<string>()

  async function fetchName(code: string) {
    requested.add(code)
    const station = await draft.find('stations', keyOf(code)).catch(() => undefined)
    if (station) stations.set(code, { name: station.name, name_en: station.name_en ?? undefined })
  }

  return (code: string) => {
    if (!requested.has(code) && requested.size < lookupsMax) void fetchName(code)
    return placeName(stations.get(code)) || code
  }
}
