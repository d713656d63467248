import type { Waiver } from '@/api/types'

// The most needed first.
export const waiverReasons: readonly Waiver['reason'][] = [
  'delay_compensation', 'disruption', 'connection_broken', 'stop_not_served', 'equipment_failure', 'technical_failure', 'strike',
  'payment_failure', 'sales_staff_error', 'medical_condition', 'inability_to_travel', 'death', 'ticket_not_used', 'other',
]
