import { expect, it } from 'vitest'
import type { PlaceMatch, Station } from '@/api/types'
import { optionsFor, withWholeCity } from './wholeCity'

const station = (name: string, city: string): Station => ({
  code: name, name, name_en: name, pinyin: '', initials: '', city, city_en: city, code_assumed: false,
})

it('offers all stations of a city that has several', () => {
  const found = [station('北京南', '北京'), station('北京西', '北京'), station('北镇', '锦州')]
  expect(withWholeCity(found).map(({ name, whole }) => [name, whole])).toEqual([
    ['北京', true], ['北京南', undefined], ['北京西', undefined], ['北镇', undefined],
  ])
})

it('offers first what the text names in full', () => {
  const options = (stations: Station[], name: string, kind: PlaceMatch['kind']) =>
    optionsFor({ stations, more: false, match: { code: name, name, name_en: name, kind }, ambiguous: false, suggestions: [] }).map(
      (place) => place.name + (place.whole ? '*' : ''),
    )
  const both = [station('北京南', '北京'), station('北京西', '北京')]
  expect(options(both, '北京西', 'station')).toEqual(['北京西', '北京南'])
  expect(options(both, '北京', 'city')).toEqual(['北京*', '北京南', '北京西'])
  expect(options([station('昆明南', '昆明')], '昆明', 'city')).toEqual(['昆明南'])
})

it('offers no city for one station, or where cities are not known', () => {
  expect(withWholeCity([station('北京南', '北京'), station('白涧', '')])).toHaveLength(2)
  expect(withWholeCity([station('Oakville', ''), station('Oshawa', '')])).toHaveLength(2)
  expect(withWholeCity([])).toEqual([])
})
