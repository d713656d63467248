// What is wrong with a draft. The server has the last word; this finds everything at once.
import { daysBetween } from '@/i18n/format'
import { asCode, fareLimit, hasPassengers, hasPnr, hasTrip, namesTerminals, takesSeats, type Draft } from './draft'

// By field, such as `segments[1].date`.
export type DraftErrors = Record<string, string | undefined>

const required = 'c.ui.required'

function extraError(text: string): string | undefined {
  let isExact = true
  try {
    const value: unknown = JSON.parse(text, (_, each: unknown) => {
      if (Number.isInteger(each) && !Number.isSafeInteger(each)) isExact = false
      return each
    })
    if (typeof value !== 'object' || value === null || Array.isArray(value)) return 'a.entry.errors.extra'
  } catch {
    return 'a.entry.errors.extra'
  }
  return isExact ? undefined : 'a.entry.errors.extraNumber'
}

// The values are message keys.
export function draftErrors(draft: Draft): DraftErrors {
  const { type, kind } = draft
  const errors: DraftErrors = {}
  const need = (field: string, value: string, shape = /./, message = required): void => {
    if (!shape.test(asCode(value))) errors[field] = value.trim() ? message : required
  }
  const isBooking = type === 'book_pnr'

  if (hasTrip(type)) {
    draft.segments.slice(0, kind === 'air' ? undefined : 1).forEach((segment, i) => {
      for (const end of ['from', 'to'] as const) need(`segments[${i}].${end}`, segment[end], /^[A-Z]{3}$/, 'a.entry.errors.place')
      need(`segments[${i}].date`, segment.date)
      // One day back is possible across the date line; the server knows which airports are abroad.
      const previous = draft.segments[i - 1]?.date
      if (previous && segment.date && daysBetween(segment.date, previous) > 1) errors[`segments[${i}].date`] = 'a.entry.errors.dateOrder'
      for (const name of kind === 'air' ? (['flight'] as const) : (['train', 'class'] as const)) if (takesSeats(type)) need(`segments[${i}].${name}`, segment[name])
    })
  }
  if (hasPnr(type)) need('pnr', draft.pnr, /^[A-Z0-9]{5,6}$/, 'a.entry.errors.pnr')
  if (type === 'change_ticket') need('segment', draft.segment, /^([1-9]|1[0-6])?$/, 'a.entry.errors.segment')

  if (hasPassengers(type)) {
    draft.passengers.forEach((passenger, i) => {
      need(`passengers[${i}].name`, passenger.name)
      if (isBooking && kind === 'rail') need(`passengers[${i}].idNo`, passenger.idNo)
      if (isBooking && kind === 'air' && passenger.type !== 'ADT') need(`passengers[${i}].birthday`, passenger.birthday)
    })
  }
  if (type === 'authorize_pnr') need('grantee', draft.grantee)
  need('maxFare', fareLimit(draft), /^(\d+(\.\d{1,4})?)?$/, 'a.entry.errors.amount')
  const extra = kind === 'air' && draft.extra.trim() ? extraError(draft.extra) : undefined
  if (extra) errors['extra'] = extra
  if (namesTerminals(draft.mode) && draft.terminals.length === 0) errors['terminals'] = 'a.entry.errors.terminals'
  if (draft.mode === 'group') need('group', draft.group)
  return errors
}

// The form's field for one that a refusal names; undefined if the form has none.
export function formField(refused: string, { type }: Draft): string | undefined {
  const field = refused.replace(/^(task\.)?(params\.)?/, '')
  if (/^(from|to|date|train|class)$/.test(field)) return `segments[0].${field}`
  if (refused.endsWith('params.office') && type === 'authorize_pnr') return 'grantee'
  return /^(segments\[\d+\]\.(from|to|date|flight|cabin)|passengers\[\d+\]\.(name|idNo|birthday)|pnr|maxFare|contact|extra|promoCode|segment)$/.test(field) ? field : undefined
}
