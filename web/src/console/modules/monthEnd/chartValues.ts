// The chart of accounts as a form's values. They are flat, because a form has one error for each value.
import type { Chart, ChartInput, TaxCode } from './api'

export type ChartValues = Record<string, string>

export const taxFields = ['code', 'tax_account', 'revenue_account'] as const
type TaxField = (typeof taxFields)[number]

export const numberKey = ({ role }: { role: string }): string => `number:${role}`
export const taxKey = ({ country, permille }: TaxCode, field: TaxField): string => `${field}:${country}:${permille}`

// Sales that are not subject to tax have no country, and get no code.
export const taxCodesOf = (chart: Chart): TaxCode[] => chart.tax_codes.filter(({ country }) => country)

export const valuesOf = (chart: Chart): ChartValues =>
  Object.fromEntries([
    ...chart.accounts.map((account) => [numberKey(account), account.number]),
    ...taxCodesOf(chart).flatMap((rate) => taxFields.map((field) => [taxKey(rate, field), rate[field] ?? ''])),
  ])

export function inputOf(chart: Chart, values: ChartValues): ChartInput {
  const typed = (rate: TaxCode, field: TaxField): string => values[taxKey(rate, field)] ?? ''
  return {
    accounts: chart.accounts.map((account) => ({ role: account.role, number: values[numberKey(account)] ?? '' })),
    tax_codes: taxCodesOf(chart).map((rate) => ({ ...rate, code: typed(rate, 'code'), tax_account: typed(rate, 'tax_account'), revenue_account: typed(rate, 'revenue_account') })),
  }
}

// The key of the value that a refusal names by a path such as `accounts[3].number`.
export const keyOfPath = ({ accounts, tax_codes }: ChartInput, path: string | undefined): string | undefined =>
  new Map<string | undefined, string>([
    ...accounts.map((account, index) => [`accounts[${index}].number`, numberKey(account)] as const),
    ...tax_codes.flatMap((rate, index) => taxFields.map((field) => [`tax_codes[${index}].${field}`, taxKey(rate, field)] as const)),
  ]).get(path)
