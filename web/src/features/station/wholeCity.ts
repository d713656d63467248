import type { PlaceMatch, Station, Stations } from '@/api/types'

export interface Place extends Station {
  // All stations of the city; its name is what the API knows it by.
  whole?: true
}

export function asPlace({ code, name, name_en, kind, near, near_en }: PlaceMatch): Place {
  return { code, name, name_en, pinyin: '', initials: '', city: '', city_en: '', code_assumed: false, ...(near && { near, near_en }), ...(kind === 'city' && { whole: true }) }
}

// Puts the city first when the best match is one of several stations of it.
export function withWholeCity(found: readonly Station[]): Place[] {
  const city = found[0]?.city
  const others = found.filter((station) => station.city === city)
  if (!city || others.length < 2) return [...found]
  return [asPlace({ code: city, name: city, name_en: others[0]?.city_en ?? city, kind: 'city' }), ...found]
}

// The options for a typed text: first what it names in full, or may have meant, then other matches.
export function optionsFor({ stations, match, suggestions }: Stations): Place[] {
  const named = match ? [match] : suggestions
  if (!named.length) return withWholeCity(stations)
  const inCity = match?.kind === 'city' ? stations.filter(({ city }) => city === match.name) : []
  // A city with one station is offered as that station.
  const first = inCity.length === 1 ? inCity : named.map((place) => stations.find(({ code }) => code === place.code) ?? asPlace(place))
  return [...first, ...stations.filter((station) => !first.includes(station))]
}
