// The HTML of a search form for another website. It has no script, and loads nothing from the shop.

export interface SearchBox {
  // The address of the shop.
  site: string
  labels: Record<'from' | 'to' | 'date' | 'returnDate' | 'adults' | 'children' | 'submit', string>
  stations: readonly string[]
  adultsMax: number
}

// Ages up to 17, separated as the shop reads them.
const agesPattern = '\\s*((1[0-7]|\\d)([\\s,，、]+|$))*'

const escaped = (text: string): string => text.replace(/[&<>"']|[^ -~]/gu, (character) => `&#${character.codePointAt(0)};`)

// Only ASCII, so that it works whatever the encoding of the page.
export function searchBoxHtml({ site, labels, stations, adultsMax }: SearchBox): string {
  const field = (label: string, attributes: string): string => `  <label style="display:grid">${escaped(label)} <input ${attributes}></label>`
  return [
    `<form action="${escaped(site)}/journeys" method="get" accept-charset="UTF-8" target="_top" style="display:flex;flex-wrap:wrap;gap:.75em;align-items:end">`,
    field(labels.from, 'name="from" list="chepiao-stops" autocomplete="off" required'),
    field(labels.to, 'name="to" list="chepiao-stops" autocomplete="off" required'),
    field(labels.date, 'name="date" type="date"'),
    field(labels.returnDate, 'name="return_date" type="date"'),
    field(labels.adults, `name="adults" type="number" min="1" max="${adultsMax}" value="1"`),
    field(labels.children, `name="children" autocomplete="off" pattern="${escaped(agesPattern)}" title="${escaped(labels.children)}"`),
    `  <button type="submit">${escaped(labels.submit)}</button>`,
    '  <datalist id="chepiao-stops">',
    ...stations.map((name) => `    <option value="${escaped(name)}"></option>`),
    '  </datalist>',
    '</form>',
  ].join('\n')
}
