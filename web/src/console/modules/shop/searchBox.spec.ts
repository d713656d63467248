import { expect, it } from 'vitest'
import type { Settings } from '@/api/types'
import { readTrip } from '@/features/search/trip'
import { searchBoxHtml } from './searchBox'

it('keeps names and labels as text, in any encoding of the page', () => {
  const name = '"><script>München 𠮷 & Co'
  const labels = { from: name, to: 'To', date: 'Date', returnDate: 'Return', adults: 'Adults', children: 'Ages', submit: '查询' }
  const html = searchBoxHtml({ site: 'https://tickets.example.org', labels, stations: [name], adultsMax: 9 })
  expect(html).toMatch(/^[ -~\n]+$/)
  const page = new DOMParser().parseFromString(html, 'text/html')
  expect(page.querySelector('script')).toBeNull()
  expect([page.querySelector('option')?.value, page.querySelector('label')?.textContent?.trim(), page.querySelector('button')?.textContent]).toEqual([name, name, '查询'])
  expect(page.forms[0]?.action).toBe('https://tickets.example.org/journeys')
})

it.each([
  ['', []], ['4, 9', [4, 9]], [' 0 17 ', [0, 17]], ['4，9、11', [4, 9, 11]],
  ['18', undefined], ['49', undefined], ['1.5', undefined], ['4 and 9', undefined],
])('leads the ages "%s" into the shop as %j', (typed, ages) => {
  const labels = { from: '', to: '', date: '', returnDate: '', adults: '', children: '', submit: '' }
  const page = new DOMParser().parseFromString(searchBoxHtml({ site: '', labels, stations: [], adultsMax: 9 }), 'text/html')
  const field = Object.assign(page.querySelector<HTMLInputElement>('[name=children]')!, { value: typed })
  const settings = { today: '2027-01-01', legs_max: 4, passengers_max: 9 } as Settings
  expect(field.checkValidity() ? readTrip({ adults: '2', children: typed }, settings).party.childAges : undefined).toEqual(ages)
})
