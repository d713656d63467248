import { expect, it } from 'vitest'
import { matchesSearch } from './passengerSearch'

const finds = (typed: string, name: string) => matchesSearch(typed, { name, references: ['K0K1-MMMM'], seat: '12A' })

it.each([
  ['nunez JOSE', 'José Núñez'], ['Mueller', 'Jörg Müller'], ['müller', 'Joerg Mueller'], ['michae', 'Michael Roth'], ['lukasz', 'Łukasz Wójcik'],
  ['soren', 'Søren Ås'], ['strauss', 'Eva Strauß'], ['obrien', 'Pat O’Brien'], ["o'brien", 'Pat OBrien'], ['brien', "Pat O'Brien"], ['devries', 'Jan de Vries'],
  ['Smith, Anna', 'Anna Smith-Jones'], ['zhangsan', 'San Zhang'], ['ZHANG/SAN', 'Zhang San'], ['三 张', '张三'], ['ｌｉ', 'Li Hua'], ['isik', 'Ayşe Işık'],
  ['kokl-mmmm', 'Ana'], ['12a', 'Ana'], ['', 'Ana'],
])('finds by %s: %s', (typed, name) => expect(finds(typed, name)).toBe(true))

it.each([['xue', 'Xu Li'], ['anna berg', 'Anna Smith'], ['amy', 'May'], ['li', 'Ana']])('does not find by %s: %s', (typed, name) => expect(finds(typed, name)).toBe(false))
