import { countryCodes } from '@/i18n/countries'

// The browser's time zones as options of a select. `chosen` is among them, even if it is an alias.
export const zoneOptions = (chosen: string): { value: string; text: string }[] =>
  [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', chosen])].sort().map((value) => ({ value, text: value.replaceAll('_', ' ') }))

// Older browsers have the property, newer ones the method, and some neither.
type ZonedLocale = Intl.Locale & { timeZones?: string[]; getTimeZones?: () => string[] | undefined }

// The ISO 3166-1 code of a zone's country. Intl only maps the other way.
export function countryOf(zone: string): string | undefined {
  const regions = countryCodes().map((code): ZonedLocale => new Intl.Locale(`und-${code}`))
  return regions.find((each) => (each.getTimeZones?.() ?? each.timeZones)?.includes(zone))?.region
}
