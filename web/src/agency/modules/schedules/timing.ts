// A schedule's `times`, which is a cron expression or one instant, as the form shows it.
import { instantIn } from '@/console/composables/zonedTime'
import { i18n } from '@/i18n'

export const repeats = ['once', 'daily', 'weekdays', 'hourly', 'cron'] as const

export interface Timing {
  repeat: (typeof repeats)[number]
  // Values of a datetime-local and a time field.
  at: string
  time: string
  cron: string
}

const hourly = '0 * * * *'
const twoDigits = (number = ''): string => number.padStart(2, '0')

export function timingOf(times: string, zone: string): Timing {
  const blank: Timing = { repeat: 'once', at: '', time: '08:00', cron: '' }
  if (!times) return blank
  // Swedish dates are written as ISO 8601 has them.
  if (/^\d{4}-/.test(times)) return { ...blank, at: new Date(times).toLocaleString('sv-SE', { timeZone: zone }).replace(' ', 'T').slice(0, 16) }
  const [, minute, hour, days] = /^(\d+) (\d+) \* \* (\*|1-5)$/.exec(times) ?? []
  if (days) return { ...blank, repeat: days === '*' ? 'daily' : 'weekdays', time: `${twoDigits(hour)}:${twoDigits(minute)}`, cron: times }
  return { ...blank, repeat: times === hourly ? 'hourly' : 'cron', cron: times }
}

// Empty while a field is.
export function timesOf({ repeat, at, time, cron }: Timing, zone: string): string {
  if (repeat === 'once') return at && instantIn(zone, at).replace('.000', '')
  if (repeat === 'hourly') return hourly
  if (repeat === 'cron') return cron.normalize('NFKC').trim().replace(/\s+/g, ' ')
  const [hour, minute] = time.split(':').map(Number)
  return time && `${minute} ${hour} * * ${repeat === 'daily' ? '*' : '1-5'}`
}

export function timesText(times: string, zone: string): string {
  const { repeat, at, time, cron } = timingOf(times, zone)
  if (repeat === 'once') return at.replace('T', ' ')
  if (repeat === 'cron') return cron
  const name = i18n.global.t(`a.schedules.repeats.${repeat}`)
  return repeat === 'hourly' ? name : `${name} ${time}`
}
