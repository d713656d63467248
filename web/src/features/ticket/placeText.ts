import { useI18n } from 'vue-i18n'
import type { Ticket } from '@/api/types'
import { showsCoach, useSeatText } from '@/features/seat/seatText'

// Where the passenger of a ticket sits, or why there is no seat on it.
export function usePlaceText() {
  const { t } = useI18n()
  const seatText = useSeatText()
  return ({ place, coach, seat, class: classCode, mode }: Pick<Ticket, 'place' | 'coach' | 'seat' | 'class' | 'mode'>) =>
    place === 'seat' ? t(showsCoach(coach, mode) ? 'ticket.coachSeat' : 'seat.oneVehicle.place', { mode, coach, seat: seatText(seat, classCode) }) : t(`ticket.places.${place}`)
}
