import { i18n } from '@/i18n'
import { duration } from '@/i18n/format'

// "15 min late", or "15 min early" for a negative delay.
export const delayText = (minutes: number): string => i18n.global.t(minutes < 0 ? 'journey.early' : 'journey.late', { delay: duration(Math.abs(minutes)) })
