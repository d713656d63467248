// Calendar days in the operator's time zone.
import { instantIn } from '@/console/composables/zonedTime'
import { useSettingsStore } from '@/stores/settings'

const dayMs = 86_400_000
const zone = (): string | undefined => useSettingsStore().settings?.zone

// Swedish dates are written as ISO 8601 has them.
export const daysAgo = (days: number): string => new Date(Date.now() - days * dayMs).toLocaleDateString('sv-SE', { timeZone: zone() })

function startOf(day: string, daysLater: number): string {
  // A date field reports years such as 0002 while one is typed.
  if (!/^2\d{3}-\d\d-\d\d$/.test(day) || Number.isNaN(Date.parse(day))) return ''
  return instantIn(zone(), new Date(Date.parse(day) + daysLater * dayMs).toISOString().slice(0, 16))
}

// The instants that enclose two days, both included. An open end stays empty.
export const periodOf = ({ from, until }: { from: string; until: string }): { from: string; until: string } => ({ from: startOf(from, 0), until: startOf(until, 1) })

export const timeWithSeconds = (instant: string): string => new Date(instant).toLocaleString('sv-SE', { timeZone: zone() })
