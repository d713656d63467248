// What the editors of tax rates and borders check before the server does.
import type { BorderCrossing, StationCountry, TaxRate } from './api'

export const distanceMaxKm = 20_000

const conditionOf = ({ from, country, up_to_km, cross_border, products }: TaxRate, home: string) =>
  JSON.stringify([from, country ?? home, up_to_km, cross_border === true, products])

// Whether an earlier rate in the list has the same date and conditions. `home` is the seller's country.
export const isRepeatedRate = (rate: TaxRate, all: TaxRate[], home: string) => all.find((each) => conditionOf(each, home) === conditionOf(rate, home)) !== rate

// The countries abroad that rides pass through and no rate names, so that their part is taxed at 0.
export function countriesWithoutRate(rates: TaxRate[], abroad: Partial<StationCountry>[], crossings: Partial<BorderCrossing>[], home: string): string[] {
  const passed = new Set([...abroad.map(({ code }) => code ?? ''), ...crossings.flatMap(({ km }) => Object.keys(km ?? {}))])
  return [...passed].filter((code) => code && code !== home && !rates.some(({ country }) => country === code))
}
