// Data for the specs of this module.
import type { BoardStop, Chart, ChartTicket } from './api'

export const sampleStop = (code: string, hour: number): BoardStop => ({
  station: { code, name: code, name_en: code }, arrives_at: `2026-12-31T${hour}:00:00+08:00`, delay_minutes: 0, served: true,
})

export const chartTicket = (seat: string, from: number, to: number, changes: Partial<ChartTicket> = {}): ChartTicket => ({
  ticket_id: `${seat}${from}-1`, order_id: `${seat}${from}`, reference: `NEW${seat}${from}`, booking_reference: `REF${seat}${from}`, from, to, status: 'sold', place: 'seat', passenger_type: 'adult',
  channel: 'web', test: false, lost: false, coach: '02', seat, class: 'second', ...changes,
})

export function sampleChart(changes: Partial<Chart> = {}): Chart {
  const [origin, terminus] = [sampleStop('VNP', 10), sampleStop('AOH', 13)]
  return {
    departure: {
      departure_id: '24-20261231', date: '2026-12-31', service: 'G101', kind: 'G', origin, terminus, stop: origin, status: 'runs', phase: 'scheduled', delay_minutes: 0,
      sales_closed: false, seats: 3, sold: 0, held: 0, peak: 0, peak_permille: 0, load_permille: 0, waiting_orders: 0, waiting_passengers: 0,
    },
    up_to_date: true, operable: true, settled: true, formation: 'CR400AF',
    stops: [origin, sampleStop('JGK', 11), sampleStop('NKH', 12), terminus],
    classes: [{ class: 'second', class_name: '二等座', class_name_en: 'Second class', seats: 3, sold: [0, 0, 0] }],
    coaches: [{ coach: '02', seats: ['1A', '1B', '1C'].map((seat) => ({ seat, class: 'second', position: 'window' })) }],
    tickets: [], blocks: [], waitlist: [], ...changes,
  }
}
