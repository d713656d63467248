// Countries by their ISO 3166-1 codes. Intl names regions, but does not list them.

const letters = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
// Regions that Intl knows and ISO 3166-1 has not assigned.
const unassigned = /^(AC|CP|CQ|DG|EA|EU|EZ|IC|QO|TA|UN|X.|ZZ)$/

export function countryCodes(): string[] {
  const names = new Intl.DisplayNames('en', { type: 'region', fallback: 'none' })
  // A locale replaces a former code, such as DD, with today's.
  const isCountry = (code: string) => !unassigned.test(code) && names.of(code) && new Intl.Locale(`und-${code}`).region === code
  return letters.flatMap((first) => letters.map((second) => first + second)).filter(isCountry)
}

// The code itself if it is no region, such as the 1A that invoices have for Kosovo.
export const countryName = (code: string, language: string): string =>
  (/^[A-Z]{2}$/.test(code) && new Intl.DisplayNames(language, { type: 'region' }).of(code)) || code

// The options of a select, by name. `chosen` is among them.
export function countryOptions(language: string, chosen?: string): { value: string; text: string }[] {
  const { compare } = new Intl.Collator(language)
  return [...new Set([...countryCodes(), ...(chosen ? [chosen] : [])])]
    .map((value) => ({ value, text: countryName(value, language) }))
    .sort((a, b) => compare(a.text, b.text))
}
