// A promo code as the texts of its form, and back.
import { instantIn, wallClockIn } from '../../composables/zonedTime'
import { amountText, parseAmount } from '../../ui/amountText'
import { wholeNumber } from '../waitingRooms/wholeNumber'
import type { PromoCode, PromoTerms } from './api'

export type PromoValues = Record<keyof PromoTerms | 'code', string> & { kind: 'percent' | 'amount' }

// The operator's time zone, and the decimals of its currency.
export interface Units {
  zone: string | undefined
  exponent: number
}

const percentOf = (typed: string): number | undefined => wholeNumber(typed.replace(/[%％]\s*$/, ''))

export function valuesOf(promo: PromoCode | undefined, { zone, exponent }: Units): PromoValues {
  const time = (instant?: string): string => (instant ? wallClockIn(zone, instant).replace(/:00$/, '') : '')
  const amount = (sum?: { amount: number }): string => (sum ? amountText(sum.amount, exponent) : '')
  return {
    code: promo?.code ?? '',
    kind: promo?.amount_off ? 'amount' : 'percent',
    percent_off: String(promo?.percent_off ?? ''),
    amount_off: amount(promo?.amount_off),
    valid_from: time(promo?.valid_from),
    valid_until: time(promo?.valid_until),
    first_travel_date: promo?.first_travel_date ?? '',
    last_travel_date: promo?.last_travel_date ?? '',
    minimum_total: amount(promo?.minimum_total),
    max_uses: String(promo?.max_uses ?? ''),
    max_uses_per_account: String(promo?.max_uses_per_account ?? ''),
  }
}

// Empty fields become undefined, which JSON leaves out.
export function termsOf(values: PromoValues, { zone, exponent }: Units): PromoTerms {
  const instant = (wallClock: string): string | undefined => (wallClock ? instantIn(zone, wallClock) : undefined)
  return {
    percent_off: values.kind === 'percent' ? percentOf(values.percent_off) : undefined,
    amount_off: values.kind === 'amount' ? parseAmount(values.amount_off, exponent) : undefined,
    valid_from: instant(values.valid_from),
    valid_until: instant(values.valid_until),
    first_travel_date: values.first_travel_date || undefined,
    last_travel_date: values.last_travel_date || undefined,
    minimum_total: parseAmount(values.minimum_total, exponent) || undefined,
    max_uses: wholeNumber(values.max_uses),
    max_uses_per_account: wholeNumber(values.max_uses_per_account),
  }
}
