import type { RouteLocation } from 'vue-router'

const renamed = new Map([
  ['books', 'accounting'], ['watched', 'flagged-accounts'], ['sales', 'waiting-rooms'], ['letters', 'emails'], ['logbook', 'audit-log'],
  ['people', 'staff'], ['roles', 'staff/roles'], ['programs', 'staff/api-clients'],
])

// Where a page that earlier releases had under /staff is in the console.
export function consoleAddress({ path, query }: Pick<RouteLocation, 'path' | 'query'>): string {
  const [section = '', id, part] = path.split('/').filter(Boolean).slice(1)
  if (section === 'gate' && id) return `/console/gate?departure=${id}`
  if (section === 'departures' && !id && typeof query['date'] === 'string') return `/console/departures?date=${encodeURIComponent(query['date'])}`
  return `/console/${[renamed.get(section) ?? section, id].filter(Boolean).join('/')}${part === 'boarding' ? '?tab=passengers' : ''}`
}
