import { expect, it } from 'vitest'
import { findTexts } from './findTexts'

const texts = [
  { key: 'a.cancelled', original: 'Départ supprimé' },
  { key: 'a.cancelled_rail_one', original: 'Train supprimé' },
  { key: 'a.cancelled_ferry', original: 'Ferry supprimé', text: 'Pas d’aller' },
]
const keys = (search: string, ...modes: string[]): string[] => findTexts(texts, search, modes).map(({ key }) => key)

it('finds words of the original, the rewording or the key, without accents', () => {
  expect(keys('SUPPRIME depart')).toEqual(['a.cancelled'])
  expect(keys("d'aller a.canc")).toEqual(['a.cancelled_ferry'])
})

it('hides the variants of other modes, unless they are reworded', () => {
  expect(keys('', 'bus')).toEqual(['a.cancelled', 'a.cancelled_ferry'])
  expect(keys('', 'rail')).toHaveLength(3)
})
