import type { InjectionKey } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Leg, SeatChoice } from '@/api/types'
import { operatorMode } from '@/i18n'
import { listText } from '@/i18n/format'

const levels = { L: 'lower_berth', M: 'middle_berth', U: 'upper_berth' } as const

// The mode of the leg whose seat map is shown.
export const seatMapMode: InjectionKey<() => Leg['mode']> = Symbol('seatMapMode')

// A bus or a ferry is usually one vehicle, so only further ones are numbered. Tickets and emails follow the same rule.
export const showsCoach = (coach: string, mode: string = operatorMode.value ?? 'rail'): boolean => mode === 'rail' || !['', '1', '01'].includes(coach)

export const seatKey = (name: 'berthName' | 'map' | 'name' | 'place', coach: string, mode: Leg['mode']): string =>
  showsCoach(coach, mode) ? `seat.${name}` : `seat.oneVehicle.${name}`

// How a seat is called in the chosen language: 12F stays 12F, berth 12L of a sleeper is 12 下铺.
export function useSeatText() {
  const { t } = useI18n()
  return (label: string, classCode: string) => {
    const berth = classCode.includes('sleeper') ? /^(\d+)([LMU])$/.exec(label) : null
    if (!berth) return /^\d+$/.test(label) ? t('seat.number', { seat: label }) : label
    const level = levels[berth[2] as keyof typeof levels]
    return `${berth[1]} ${t(`seat.position.${level}`)}`
  }
}

// Seats with their coaches, as a list in the chosen language.
export function useSeatList(): (seats: readonly SeatChoice[], classCode: string, mode: Leg['mode']) => string {
  const { t } = useI18n()
  const seatText = useSeatText()
  return (seats, classCode, mode) => {
    const places = seats.map(({ coach, seat }) => t(seatKey('place', coach, mode), { coach, seat: seatText(seat, classCode), mode }))
    return places.some((place) => place.includes(',')) ? places.join('; ') : listText(places)
  }
}
