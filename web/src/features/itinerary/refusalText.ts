import type { BookingJourney } from '@/api/types'
import { i18n } from '@/i18n'
import { reasonText } from '@/i18n/serverTexts'
import { isBroken } from './bookingTickets'

// Why none of the routes that were found can replace this journey.
export function refusalText(refusal: { code: string; detail: string; detail_zh: string }, journey: BookingJourney): string {
  if (refusal.code === 'return_before_outward' && isBroken(journey) && journey.remedies?.refund_with_return) return i18n.global.t('change.returnFirst')
  return reasonText({ zh: refusal.detail_zh, en: refusal.detail }, refusal.code)
}
