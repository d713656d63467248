import { locale } from '.'

export interface Amount {
  amount: number
  currency: string
  // The decimals in `amount`. The server leaves it out when there are two.
  exponent?: number
}

const tag = () => (locale.value === 'zh' ? 'zh-CN' : 'en-GB')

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
  if (locale.value === 'zh') return hours ? `${hours}小时${String(rest).padStart(2, '0')}分` : `${rest}分`
  return hours ? `${hours}h ${String(rest).padStart(2, '0')}m` : `${rest} min`
}

// Short dates do without Intl: its first date format loads locale data, which would block the search page on a phone.
const englishMonths = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sept', 'Oct', 'Nov', 'Dec']
const weekdays = {
  zh: ['周一', '周二', '周三', '周四', '周五', '周六', '周日'],
  en: ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'],
}

export const weekdayText = (day: string): string => weekdays[locale.value][weekdayIndex(day)] ?? ''

export function monthText(day: string): string {
  const month = utc(day).getUTCMonth()
  return locale.value === 'zh' ? `${month + 1}月` : (englishMonths[month] ?? '')
}

export function dayText(day: string, width: 'short' | 'long' = 'short'): string {
  if (width === 'long') return dateFormat({ year: 'numeric', month: 'long', day: 'numeric', weekday: 'short', timeZone: 'UTC' }).format(utc(day))
  const date = utc(day).getUTCDate()
  return locale.value === 'zh' ? `${monthText(day)}${date}日` : `${date} ${monthText(day)}`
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

const utc = (day: string) => new Date(`${day}T00:00:00Z`)
