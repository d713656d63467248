import { expect, it } from 'vitest'
import { renderMarkdown } from './markdown'

function rendered(text: string) {
  const root = document.createElement('div')
  root.innerHTML = renderMarkdown(text)
  return root
}

it('shows HTML as text', () => {
  const text = '<img src=x onerror=alert(1)> <script>alert(1)</script>'
  expect(rendered(text).querySelector('p')?.children).toHaveLength(0)
  expect(rendered(text).textContent?.trim()).toBe(text)
})

it.each(['javascript:alert(1)', 'JaVaScRiPt:alert(1)', 'java&#9;script:alert(1)', 'javascript&colon;alert(1)//x', 'data:image/png;base64,AA', 'blob:x'])(
  'makes no link to %s',
  (url) => expect(rendered(`[a](${url}) ![b](${url})`).querySelector('a, img')).toBeNull(),
)

it.each(['https://example.org/a:b', 'mailto:help@example.org', 'tel:+4412345', '/help/luggage', '/journeys?at=10:00'])('links to %s', (url) => {
  expect(rendered(`[a](${url})`).querySelector('a')?.getAttribute('href')).toBe(url)
})

it('puts headings below the title of the page, without gaps', () => {
  const tags = [...rendered('### a\n# b\n#### c\n#### d\n## e\n# f').children].map(({ tagName }) => tagName)
  expect(tags).toEqual(['H2', 'H2', 'H3', 'H3', 'H3', 'H2'])
})
