import { expect, it } from 'vitest'
import { searchBoxHtml } from './searchBox'

it('keeps names and labels as text, in any encoding of the page', () => {
  const name = '"><script>München 𠮷 & Co'
  const labels = { from: name, to: 'To', date: 'Date', returnDate: 'Return', adults: 'Adults', submit: '查询' }
  const html = searchBoxHtml({ site: 'https://tickets.example.org', labels, stations: [name], adultsMax: 9 })
  expect(html).toMatch(/^[ -~\n]+$/)
  const page = new DOMParser().parseFromString(html, 'text/html')
  expect(page.querySelector('script')).toBeNull()
  expect([page.querySelector('option')?.value, page.querySelector('label')?.textContent?.trim(), page.querySelector('button')?.textContent]).toEqual([name, name, '查询'])
  expect(page.forms[0]?.action).toBe('https://tickets.example.org/journeys')
})
