import { getText } from '@/api/client'
import { api } from '@/api/endpoints'
import type { Ticket } from '@/api/types'

// A ticket's barcode as SVG. Its id is that of the order, a hyphen and its number.
export function fetchBarcode({ ticket_id: id }: Ticket): Promise<string> {
  const hyphen = id.lastIndexOf('-')
  return api.ticketCode(id.slice(0, hyphen), Number(id.slice(hyphen + 1)))
}

export const fetchBoardingPass = (reference: string): Promise<string> => getText('/bookings/{reference}/boarding-pass.svg', { path: { reference } })

export const fetchPassBarcode = (id: string): Promise<string> => getText('/orders/{id}/pass/aztec.svg', { path: { id } })
