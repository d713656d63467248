import type { Ticket } from '@/api/types'
import { translated } from '@/i18n/translations'

// The address of the stop where a ride begins, and how to find it. Empty if the operator gives neither.
export const boardingPointOf = ({ from }: Pick<Ticket, 'from'>): string => [from.address, translated(from.directions)].filter(Boolean).join(' · ')
