import { i18n } from '@/i18n'
import { draftsApi } from './api'
import { plainText } from './stops/cells'
import type { Entity } from './types'
import { useWorkingDraft } from './workingDraft'

// What the pickers suggest for a typed text, from the working draft.

const shownMax = 8

// Whole names come first, then those that start with the text, the shortest first.
function best<Item>(items: Item[], text: string, namesOf: (item: Item) => (string | null | undefined)[]): Item[] {
  const wanted = plainText(text).toLowerCase()
  const rank = (item: Item) => Math.min(...namesOf(item).map((name) => (name?.toLowerCase().startsWith(wanted) ? name.length : 1000)))
  return [...items].sort((a, b) => rank(a) - rank(b)).slice(0, shownMax)
}

export async function suggestStations(text: string) {
  const { items } = await useWorkingDraft().list('stations', { q: text, limit: 200 })
  return best(items, text, (station) => [station.name, station.code, station.name_en, station.pinyin, station.initials]).map(({ code = '', name, city, near, directions }) => ({
    value: code,
    text: name,
    note: [city !== name && city, near && i18n.global.t('c.catalog.station.near', { name: near }), directions, code].filter(Boolean).join(' · '),
  }))
}

export async function stationNamed(text: string) {
  const [match] = await useWorkingDraft().read((id) => draftsApi.matchStations(id, [plainText(text)]))
  return match?.stations.length === 1 ? match.stations[0] : undefined
}

export function routeOf({ stops, station_names: names = {} }: Pick<Entity<'services'>, 'stops' | 'station_names'>): string {
  return [stops[0], stops.at(-1)].map((stop) => names[stop?.station ?? ''] ?? stop?.station).join(' → ')
}

export async function suggestServices(text: string) {
  const { items } = await useWorkingDraft().list('services', { q: text, limit: 50 })
  return best(items, text, (service) => service.numbers).map((service) => ({ value: service.key, text: service.numbers.join('/'), note: routeOf(service) }))
}
