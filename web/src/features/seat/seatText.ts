import { useI18n } from 'vue-i18n'
import type { SeatChoice } from '@/api/types'

const levels = { L: 'lower_berth', M: 'middle_berth', U: 'upper_berth' } as const

// How a seat is called in the chosen language: 12F stays 12F, berth 12L of a sleeper is 12 下铺.
export function useSeatText() {
  const { t, locale } = useI18n()
  return (label: string, classCode: string) => {
    const berth = classCode.includes('sleeper') ? /^(\d+)([LMU])$/.exec(label) : null
    if (!berth) return locale.value === 'zh' && /^\d+$/.test(label) ? `${label} 号` : label
    const level = levels[berth[2] as keyof typeof levels]
    return `${berth[1]} ${t(`seat.position.${level}`)}`
  }
}

// Seats with their coaches, as a list in the chosen language.
export function useSeatList(): (seats: readonly SeatChoice[], classCode: string) => string {
  const { t, locale } = useI18n()
  const seatText = useSeatText()
  return (seats, classCode) =>
    seats.map(({ coach, seat }) => t('seat.place', { coach, seat: seatText(seat, classCode) })).join(locale.value === 'zh' ? '、' : '; ')
}
