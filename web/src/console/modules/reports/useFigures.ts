import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { countryName } from '@/i18n/countries'
import { dayText, money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import type { Field, Figures, Report } from './reportKinds'

// A count, a share in thousandths or an amount in minor units; undefined for anything else.
export function rawNumber(value: Figures[Field]): number | undefined {
  if (typeof value === 'number') return value
  return value && typeof value === 'object' && 'amount' in value ? value.amount : undefined
}

// The names and values of a report's fields as text.
export function useFigures() {
  const { t } = useI18n()
  const format = useFormat()

  function text(row: Figures, field: Field): string {
    const value = row[field]
    if (field === 'tax_country') return row.tax_country ? countryName(row.tax_country, locale.value) : t('c.reports.untaxed')
    if (value === null || value === undefined) return '–'
    if (typeof value === 'number') return field.endsWith('_permille') ? format.percent(value / 1000) : format.number(value)
    if (typeof value === 'string') return field === 'from' && row.until !== value ? `${value} – ${row.until}` : value
    // A day can give back more of earlier fees than it charges.
    if ('amount' in value && field.endsWith('fees') && value.amount < 0) return t('c.reports.givenBack', { amount: money({ ...value, amount: -value.amount }) })
    if ('amount' in value) return money(value)
    return locale.value === 'zh' ? value.name : value.name_en
  }

  // What a row stands for, short enough for an axis.
  function rowTitle(row: Figures): string {
    if (row.from && row.until) return row.from === row.until ? dayText(row.from) : `${dayText(row.from)} – ${dayText(row.until)}`
    if (row.origin) return `${text(row, 'origin')} → ${text(row, 'destination')}`
    const [first] = Object.keys(row) as Field[]
    return first ? text(row, first) : ''
  }

  const title = ({ report }: Report, field: Field) => t(`c.reports.fields.${report === 'segment-load' && field === 'tickets' ? 'booked' : field}`)
  return { text, rowTitle, title }
}
