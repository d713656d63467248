import type { NewPassenger, PassengerType } from '@/api/types'

// With a space, which no code has: an operator may define a type `infant` that takes a seat.
export const lapInfant = 'lap infant'

// A passenger type as the shop shows it. To the API, an infant is a child with `on_lap`.
export type PassengerKind = PassengerType | typeof lapInfant

export const kindOf = ({ type, on_lap }: NewPassenger): PassengerKind => (on_lap ? lapInfant : type)

export const withKind = ({ name, document_type, document_number, extraCounts }: NewPassenger, kind: PassengerKind): NewPassenger => ({
  name, document_type, document_number, ...(extraCounts && { extraCounts }), ...(kind === lapInfant ? { type: 'child', on_lap: true } : { type: kind }),
})

// A search for an adult may be for a student or a disabled veteran.
export const ageGroupOf = (who: NewPassenger): PassengerKind => (who.type === 'child' ? kindOf(who) : 'adult')

// It is here so that the search page does without the rules for documents.
export const isBlank = ({ name, document_number }: NewPassenger): boolean => !name.trim() && !document_number.trim()
