import { expect, it } from 'vitest'
import { countryCodes, countryOptions } from './countries'

it('lists the countries of ISO 3166-1', () => {
  expect(countryCodes()).toHaveLength(249)
})

it('names and sorts them in the language, and keeps a chosen code that is no country', () => {
  const options = countryOptions('de', '1A')
  expect(options.slice(0, 3).map(({ text }) => text)).toEqual(['1A', 'Afghanistan', 'Ägypten'])
  expect(options).toContainEqual({ value: 'AT', text: 'Österreich' })
})
