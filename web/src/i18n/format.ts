import { formatTag, i18n } from '.'

export interface Amount {
  amount: number
  currency: string
  // The decimals in `amount`. The server leaves it out when there are two.
  exponent?: number
}

const tag = () => formatTag.value

// Making a formatter costs far more than using it, and a list formats hundreds of values.
function cached<Options, Formatter>(make: (tag: string, options: Options) => Formatter): (options: Options) => Formatter {
  const made = new Map<string, Formatter>()
  return (options) => {
    const key = tag() + JSON.stringify(options)
    const formatter = made.get(key) ?? make(tag(), options)
    made.set(key, formatter)
    return formatter
  }
}

const numberFormat = cached((language, options: Intl.NumberFormatOptions) => new Intl.NumberFormat(language, options))
const dateFormat = cached((language, options: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(language, options))
const listFormat = cached((language, options: Intl.ListFormatOptions) => new Intl.ListFormat(language, options))

export const numberText = (value: number): string => numberFormat({}).format(value)

export const listText = (items: readonly string[]): string => (items.length > 1 ? listFormat({ style: 'narrow' }).format(items) : (items[0] ?? ''))

// Integer minor units, shown without the fraction when there is none: ¥553, ¥24.5 is ¥24.50.
// The browser's number of decimals must not be used: it differs from ISO 4217 for HUF and others.
export function money({ amount, currency, exponent = 2 }: Amount): string {
  const scale = 10 ** exponent
  const shown = amount % scale === 0 ? 0 : exponent
  return numberFormat({
    style: 'currency',
    currency,
    currencyDisplay: 'narrowSymbol',
    minimumFractionDigits: shown,
    maximumFractionDigits: shown,
  }).format(amount / scale)
}

// Times carry the station's own offset, so the clock on the platform is what the text says.
export const clockTime = (instant: string) => instant.slice(11, 16)
export const dayOf = (instant: string) => instant.slice(0, 10)

export const dayShift = (from: string, to: string) => daysBetween(dayOf(from), dayOf(to))

export const minutesBetween = (from: string, to: string) => Math.round((Date.parse(to) - Date.parse(from)) / 60_000)

export function duration(minutes: number): string {
  const hours = Math.floor(minutes / 60)
  const rest = minutes % 60
  return hours ? i18n.global.t('unit.hoursAndMinutes', { hours, minutes: String(rest).padStart(2, '0') }) : i18n.global.t('unit.minutesShort', { minutes: rest })
}

// What Intl gives for the two most used tags. Its first date format loads locale data, which delays the search page on a phone.
const shortDates: Record<string, { weekdays: string[]; months: string[]; day: (date: number, month: string) => string }> = {
  'zh-CN': {
    weekdays: ['周一', '周二', '周三', '周四', '周五', '周六', '周日'],
    months: Array.from({ length: 12 }, (_, index) => `${index + 1}月`),
    day: (date, month) => `${month}${date}日`,
  },
  'en-GB': {
    weekdays: ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'],
    months: ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sept', 'Oct', 'Nov', 'Dec'],
    day: (date, month) => `${date} ${month}`,
  },
}

// A day is empty until the settings have loaded, and Intl throws on that.
const formatDay = (day: string, options: Intl.DateTimeFormatOptions): string =>
  Number.isNaN(utc(day).getTime()) ? '' : dateFormat({ ...options, timeZone: 'UTC' }).format(utc(day))

export const weekdayText = (day: string): string => shortDates[tag()]?.weekdays[weekdayIndex(day)] ?? formatDay(day, { weekday: 'short' })

export const monthText = (day: string): string => shortDates[tag()]?.months[utc(day).getUTCMonth()] ?? formatDay(day, { month: 'short' })

// Of a month such as 2027-01.
export const yearMonthText = (month: string): string => formatDay(`${month}-01`, { year: 'numeric', month: 'long' })

export function dayText(day: string, width: 'short' | 'long' = 'short'): string {
  if (width === 'long') return formatDay(day, { year: 'numeric', month: 'long', day: 'numeric', weekday: 'short' })
  return shortDates[tag()]?.day(utc(day).getUTCDate(), monthText(day)) ?? formatDay(day, { month: 'short', day: 'numeric' })
}

// Instants that no station gives an offset to are shown by the clock of a time zone.
export const instantText = (instant: string, timeZone: string | undefined) =>
  dateFormat({
    month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', hourCycle: 'h23', timeZone,
  }).format(new Date(instant))

export function addDays(day: string, days: number): string {
  const date = utc(day)
  date.setUTCDate(date.getUTCDate() + days)
  return date.toISOString().slice(0, 10)
}

export const daysBetween = (from: string, to: string) => Math.round((utc(to).getTime() - utc(from).getTime()) / 86_400_000)

// 0 is Monday.
export const weekdayIndex = (day: string) => (utc(day).getUTCDay() + 6) % 7

// The day's column in the reader's calendar. Weeks start on Monday in a browser that does not know.
export function weekColumn(day: string): number {
  const region = new Intl.Locale(tag()) as { getWeekInfo?: () => { firstDay: number }; weekInfo?: { firstDay: number } }
  const firstDay = (region.getWeekInfo?.() ?? region.weekInfo)?.firstDay ?? 1
  return (utc(day).getUTCDay() - firstDay + 7) % 7
}

const utc = (day: string) => new Date(`${day}T00:00:00Z`)
