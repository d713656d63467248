import type { BoardingTicket } from './api'

const placeOf = ({ coach, seat }: BoardingTicket): string => (seat ? `0 ${coach} ${seat}` : '1')

// 2A comes before 10A, and those without a seat last.
export const bySeat = (a: BoardingTicket, b: BoardingTicket): number => placeOf(a).localeCompare(placeOf(b), 'en', { numeric: true })
