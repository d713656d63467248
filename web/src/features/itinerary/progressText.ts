import type { BookingJourney } from '@/api/types'
import { i18n } from '@/i18n'
import { clockTime } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

// Where the passengers of a journey are while it lasts; empty before and after it.
export function progressText({ progress, current_leg = 1, legs }: BookingJourney): string {
  const leg = legs[current_leg - 1]
  if (!leg || (progress !== 'aboard' && progress !== 'set_down')) return ''
  return i18n.global.t(`leg.progress.${progress}`, { stop: placeName(progress === 'aboard' ? leg.to : leg.from), time: clockTime(leg.expected_arrives_at ?? '') })
}
