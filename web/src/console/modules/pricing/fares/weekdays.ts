import { addDays, weekdayText } from '@/i18n/format'

const aSunday = '2023-12-31'

// "1" is Monday.
export const weekdayName = (digit: string) => weekdayText(addDays(aSunday, Number(digit)))
export const weekdayOptions = () => [...'1234567'].map((value) => ({ value, text: weekdayName(value) }))
