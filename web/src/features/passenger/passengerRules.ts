import type { DocumentType, NewPassenger, PassengerType, Schemas } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { documentsRequired } from './defaultDocument'
import { isResidentId } from './residentId'

export { isBlank } from './passengerKind'

export const documentTypes: readonly DocumentType[] = [
  'resident_id', 'passport', 'national_id', 'hk_macau_permit', 'taiwan_permit', 'foreigner_residence',
]
// The built-in ones. The settings list those on sale.
export const passengerTypes: readonly PassengerType[] = ['adult', 'child', 'student', 'disabled']
export const typeOffer = (type: PassengerType): Schemas['PassengerTypeOffer'] | undefined => useSettingsStore().settings?.passenger_types?.find(({ code }) => code === type)

// Keys of the texts under `passenger`.
type ShapeError = 'numberResident' | 'numberPassport' | 'numberNational' | 'numberHkMacau' | 'numberTaiwan' | 'numberForeigner'
export type NumberError = ShapeError | 'numberMissing' | 'numberDuplicate'
export interface PassengerErrors {
  name?: 'nameMissing' | 'nameTooLong'
  document_number?: NumberError
  type?: 'lapNeedsAdult'
}

// The same shapes as the server checks; the server has the last word.
const shapes: Record<DocumentType, { fits: (number: string) => boolean; error: ShapeError }> = {
  resident_id: { fits: isResidentId, error: 'numberResident' },
  passport: { fits: (number) => /^[A-Z0-9]{5,17}$/.test(number), error: 'numberPassport' },
  national_id: { fits: (number) => /^[A-Z0-9]{5,17}$/.test(number), error: 'numberNational' },
  hk_macau_permit: { fits: (number) => /^[HM](\d{8}|\d{10})$/.test(number), error: 'numberHkMacau' },
  taiwan_permit: { fits: (number) => /^\d{8}[A-Z0-9]{0,4}$/.test(number), error: 'numberTaiwan' },
  foreigner_residence: { fits: (number) => /^([A-Z0-9]{15}|9[A-Z0-9]{17})$/.test(number), error: 'numberForeigner' },
}
const nameLengthMax = 64
const visible = /[^\s\p{Default_Ignorable_Code_Point}\p{Mark}\u2800]/u

// Unicode keeps decimal digits in runs of ten that start at zero, some of them back to back.
function digitValue(digit: string): string {
  const point = digit.codePointAt(0) ?? 0
  let first = point
  while (/\p{Nd}/u.test(String.fromCodePoint(first - 1))) --first
  return String((point - first) % 10)
}

// A document number as the server stores it: upper-case ASCII without spaces or dashes.
export const normalNumber = (number: string) =>
  number
    .normalize('NFKC')
    .replace(/[\s\p{Dash}\p{Default_Ignorable_Code_Point}ー]/gu, '')
    .replace(/\p{Nd}/gu, digitValue)
    .replace(/×$/, 'X')
    .toUpperCase()

export const hasDocument = ({ document_number }: NewPassenger): boolean => normalNumber(document_number) !== ''
export const needsDocument = ({ type }: NewPassenger): boolean => documentsRequired() || (typeOffer(type)?.needs_document ?? (type === 'student' || type === 'disabled'))

// What tells saved passengers apart: the document, or without one the name and type.
export const personKey = (who: NewPassenger): string =>
  hasDocument(who) ? `${who.document_type} ${normalNumber(who.document_number)}` : `${who.type} ${who.name.trim()}`
export const isSamePerson = (one: NewPassenger, other: NewPassenger): boolean => personKey(one) === personKey(other)

// A passenger as it is sent. An empty number means that there is no document.
export function passengerBody(who: NewPassenger): NewPassenger {
  const body = { ...who, name: who.name.trim(), document_number: normalNumber(who.document_number) }
  delete body.extraCounts
  return body
}

export function passengerErrors(passengers: readonly NewPassenger[]): PassengerErrors[] {
  // The server would sell a seat to an infant without a lap, unasked.
  let laps = passengers.filter(({ type }) => type !== 'child').length
  const documents = passengers.map(personKey)
  return passengers.map((passenger, index) => {
    const errors: PassengerErrors = {}
    if (passenger.on_lap && --laps < 0) errors.type = 'lapNeedsAdult'
    if (!visible.test(passenger.name)) errors.name = 'nameMissing'
    else if ([...passenger.name.trim()].length > nameLengthMax) errors.name = 'nameTooLong'
    if (!hasDocument(passenger) && !needsDocument(passenger)) return errors
    const wrong = numberError(passenger) ?? (documents.indexOf(documents[index] ?? '') < index ? 'numberDuplicate' : undefined)
    if (wrong) errors.document_number = wrong
    return errors
  })
}

function numberError({ document_type, document_number }: NewPassenger): NumberError | undefined {
  const number = normalNumber(document_number)
  if (!number) return 'numberMissing'
  const { fits, error } = shapes[document_type]
  return fits(number) ? undefined : error
}

// The passenger and the field that a problem's `field` such as passengers[1].name points to.
export function passengerField(field: string | undefined): { index: number; name: string } | undefined {
  const match = /^passengers\[(\d+)\]\.?(\w*)$/.exec(field ?? '')
  return match ? { index: Number(match[1]), name: match[2] ?? '' } : undefined
}
