import { matchesSearch } from '../departures/passengerSearch'
import type { PassengerRow } from './useRun'

// The signature of a barcode is this long by itself, and nothing that a ticket shows as text is.
const barcodeLengthMin = 86
// Fewer characters would be found in many ticket numbers.
const referenceLength = 8

const compact = (text: string): string => text.replace(/[^a-z\d]/gi, '').toUpperCase()

export const isBarcode = (typed: string): boolean => typed.length >= barcodeLengthMin

// The passengers whose ticket shows this booking reference or ticket number.
export function passengersWith(typed: string, passengers: PassengerRow[]): PassengerRow[] {
  const wanted = compact(typed)
  // A former system's reference may be short, so all of it must match.
  const imported = passengers.filter(({ former_reference }) => wanted && compact(former_reference ?? '') === wanted)
  if (imported.length || wanted.length < referenceLength) return imported
  return passengers.filter(({ reference, ticket }) => matchesSearch(wanted, { name: '', references: [reference, ticket.ticket_id], seat: '' }))
}
