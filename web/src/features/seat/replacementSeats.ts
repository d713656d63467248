import type { SeatChoice, SeatMapCoach } from '@/api/types'

export const sameSeat = (a: SeatChoice, b: SeatChoice): boolean => a.coach === b.coach && a.seat === b.seat

export const isFree = (coaches: readonly SeatMapCoach[], { coach, seat }: SeatChoice): boolean =>
  coaches.some(({ number, seats }) => number === coach && seats.some(({ label, status }) => label === seat && status === 'free'))

// In rows: another coach is worse than any seat of this one, and another kind of seat as bad as three rows away.
const cost = { coach: 1000, position: 3, column: 0.1 }

// `picks` with each taken seat replaced by the free one that is most like it; undefined if too few are free.
export function replacementSeats(coaches: readonly SeatMapCoach[], picks: readonly SeatChoice[]): SeatChoice[] | undefined {
  const all = coaches.flatMap(({ number, seats }, coachIndex) =>
    seats.map((seat) => ({ ...seat, coachIndex, choice: { coach: number, seat: seat.label } })),
  )
  const result = [...picks]
  for (const [index, pick] of picks.entries()) {
    if (isFree(coaches, pick)) continue
    const lost = all.find(({ choice }) => sameSeat(choice, pick)) ?? all[0]
    if (!lost) return undefined
    const distance = (seat: typeof lost): number =>
      Math.abs(seat.coachIndex - lost.coachIndex) * cost.coach +
      Math.abs(seat.row - lost.row) +
      Math.abs(seat.column - lost.column) * cost.column +
      (seat.position === lost.position ? 0 : cost.position)
    const [best] = all
      .filter(({ status, kept_for, choice }) => status === 'free' && !kept_for && !result.some((other) => sameSeat(other, choice)))
      .sort((a, b) => distance(a) - distance(b))
    if (!best) return undefined
    result[index] = best.choice
  }
  return result
}
