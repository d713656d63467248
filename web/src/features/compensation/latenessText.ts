import type { Schemas } from '@/api/types'
import { i18n } from '@/i18n'
import { duration, listText } from '@/i18n/format'

// How late a journey was, and why. A scheme may measure the departure, so that is named where it was the later one.
export function latenessText({ departure, arrival, causes }: Schemas['LateJourney']): string {
  const { t } = i18n.global
  return [
    departure.delay_minutes > Math.max(arrival.delay_minutes, 0) && t('compensation.left', { delay: duration(departure.delay_minutes) }),
    arrival.delay_minutes > 0 && t('compensation.arrived', { delay: duration(arrival.delay_minutes) }),
    listText(causes.map((cause) => t(`compensation.cause.${cause}`))),
  ].filter(Boolean).join(' · ')
}
