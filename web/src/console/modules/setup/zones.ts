// The browser's time zones as options of a select. `chosen` is among them, even if it is an alias.
export const zoneOptions = (chosen: string): { value: string; text: string }[] =>
  [...new Set([...Intl.supportedValuesOf('timeZone'), 'UTC', chosen])].sort().map((value) => ({ value, text: value.replaceAll('_', ' ') }))
