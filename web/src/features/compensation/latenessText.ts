import type { Schemas } from '@/api/types'
import { i18n } from '@/i18n'
import { duration, listText } from '@/i18n/format'

// The departure is named if the scheme measures it, or if it was later than the arrival.
function departureText({ departure, arrival, measured_at }: Schemas['LateJourney']): string {
  const { t } = i18n.global
  const left = departure.delay_minutes > 0 ? t('compensation.left', { delay: duration(departure.delay_minutes) }) : t('compensation.notLeftLate')
  if (measured_at === 'departure') return t('compensation.departureCounts', { left })
  return departure.delay_minutes > Math.max(arrival.delay_minutes, 0) ? left : ''
}

// How late a journey was, and why.
export function latenessText(journey: Schemas['LateJourney']): string {
  const { t } = i18n.global
  const { arrival, causes } = journey
  return [
    departureText(journey),
    arrival.delay_minutes > 0 && t('compensation.arrived', { delay: duration(arrival.delay_minutes) }),
    listText(causes.map((cause) => t(`compensation.cause.${cause}`))),
  ].filter(Boolean).join(' · ')
}
