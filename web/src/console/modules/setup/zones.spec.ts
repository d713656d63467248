import { expect, it } from 'vitest'
import { countryOf } from './zones'

it('finds the country of a time zone', () => {
  expect(['Europe/Berlin', 'Europe/London', 'Asia/Shanghai', 'UTC'].map(countryOf)).toEqual(['DE', 'GB', 'CN', undefined])
})
