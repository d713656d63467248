// A scheme as the editor holds it, with its numbers as typed.
import type { Scheme } from './api'

export type NumberPair = [string, string]
export type SchemeValues = Omit<Scheme, 'bands' | 'pass_shares' | 'claim_days' | 'minimum'> & {
  bands: NumberPair[]
  pass_shares: NumberPair[]
  claim_days: string
  minimum: number | undefined
}

export const valuesOf = (scheme: Scheme): SchemeValues => ({
  ...scheme,
  excused_causes: [...scheme.excused_causes],
  bands: scheme.bands.map(({ minutes, percent }) => [String(minutes), String(percent)]),
  pass_shares: scheme.pass_shares.map(({ days, rides }) => [String(days), String(rides)]),
  claim_days: String(scheme.claim_days),
})

// What is no whole number becomes 0, which no range allows.
const whole = (typed: string): number => (/^\d{1,9}$/.test(typed.normalize('NFKC').trim()) ? Number(typed.normalize('NFKC')) : 0)
const rising = (rows: NumberPair[]): [number, number][] => rows.map(([a, b]): [number, number] => [whole(a), whole(b)]).sort(([a], [b]) => a - b)

export const schemeOf = (values: SchemeValues): Scheme => ({
  ...values,
  bands: rising(values.bands).map(([minutes, percent]) => ({ minutes, percent })),
  pass_shares: rising(values.pass_shares).map(([days, rides]) => ({ days, rides })),
  claim_days: whole(values.claim_days),
  minimum: values.minimum ?? 0,
})

const isWithin = (value: number, min: number, max: number): boolean => value >= min && value <= max

// The fields that the server would refuse.
export function wrongFields({ enabled, bands, pass_shares: shares, claim_days: days }: Scheme): ('bands' | 'pass_shares' | 'claim_days')[] {
  const isRight = {
    bands: (bands.length > 0 || !enabled) && bands.every(({ minutes, percent }, i) =>
      isWithin(minutes, (bands[i - 1]?.minutes ?? 4) + 1, 2880) && isWithin(percent, bands[i - 1]?.percent ?? 1, 100)),
    pass_shares: shares.every((share, i) => isWithin(share.days, (shares[i - 1]?.days ?? 0) + 1, 3660) && isWithin(share.rides, 1, 10_000)),
    claim_days: isWithin(days, 3, 366),
  }
  return (['bands', 'pass_shares', 'claim_days'] as const).filter((name) => !isRight[name])
}
