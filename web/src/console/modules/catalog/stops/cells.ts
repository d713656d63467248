// Times, distances and yes-or-no values of a stop list, as people type and copy them.

export const daySeconds = 86_400

// Full-width forms become ASCII, and invisible characters go.
export const plainText = (text: string) => text.normalize('NFKC').replace(/[\u200b-\u200d\ufeff]/g, '').replace(/\s+/g, ' ').trim()

// Printed timetables fill the first arrival and the last departure with a dash or a word.
export const isBlank = (text: string) => /^([-‐-―−─/.\s]*|-+:-+|始发站?|起点站?|终到站?|终点站?)$/.test(plainText(text))

export interface TypedTime {
  seconds: number
  // The text names its day, as "26:40" and "02:40 +1" do.
  hasDay: boolean
}

const dayMarks: [RegExp, (found: RegExpExecArray) => number][] = [
  [/\(?\+ ?(\d{1,2}) ?(?:d|days?|天)?\)?$/i, (found) => Number(found[1])],
  [/\(?(?:次日|翌日|next day)\)?/i, () => 1],
  [/\(?第(\d{1,2})[天日]\)?/, (found) => Number(found[1]) - 1],
  // How Excel shows a time of 24 hours or more.
  [/^1900[/-]0?1[/-](\d{1,2}) /, (found) => Number(found[1])],
]

export function parseTime(typed: string): TypedTime | undefined {
  let text = plainText(typed)
  let days: number | undefined
  for (const [mark, daysOf] of dayMarks) {
    const found = days === undefined ? mark.exec(text) : null
    if (!found) continue
    days = daysOf(found)
    text = text.replace(mark, '').trim()
  }
  const half = /^(?:上午|早上|凌晨|下午|晚上)|[ap]\.?m\.?$/i.exec(text)?.[0]
  text = text.replace(half ?? '', '').replaceAll(' ', '')
  const found = /^(\d{1,3})[:∶](\d\d)(?::(\d\d))?$/.exec(text) ?? /^(\d{1,2})[时点h](?:(\d{1,2})分?)?$/i.exec(text) ?? /^(\d{1,2})(\d\d)$/.exec(text)
  if (!found) return undefined
  const [given = 0, minutes = 0, seconds = 0] = found.slice(1).map((part) => Number(part ?? 0))
  if (minutes > 59 || seconds > 59 || (days ?? 0) < 0 || (half && given > 12) || (days !== undefined && given > 23)) return undefined
  const isAfternoon = half !== undefined && /^(p|下午|晚上)/i.test(half) && !(half === '晚上' && given === 12)
  const hours = half ? (given % 12) + (isAfternoon ? 12 : 0) : given
  return { seconds: (days ?? 0) * daySeconds + hours * 3600 + minutes * 60 + seconds, hasDay: days !== undefined || hours > 23 }
}

// A clock time after `previous`. An earlier one is on the next day, unless that makes a gap of over 12
// hours, which is more likely a typing error.
export function placeAfter(time: TypedTime, previous: number): number | undefined {
  if (time.hasDay) return time.seconds >= previous ? time.seconds : undefined
  const sameDay = previous - (previous % daySeconds) + time.seconds
  if (sameDay >= previous) return sameDay
  return sameDay + daySeconds - previous <= daySeconds / 2 ? sameDay + daySeconds : undefined
}

const twoDigits = (value: number) => String(Math.floor(value)).padStart(2, '0')

// As the API takes it: "26:40" is on the second day.
export const timeText = (seconds: number) => `${twoDigits(seconds / 3600)}:${twoDigits((seconds / 60) % 60)}${seconds % 60 ? `:${twoDigits(seconds % 60)}` : ''}`

// As people read it: "02:40 +1".
export function clockText(seconds: number): string {
  const days = Math.floor(seconds / daySeconds)
  return timeText(seconds - days * daySeconds) + (days ? ` ${days > 0 ? '+' : '−'}${Math.abs(days)}` : '')
}

// Of a time that the API returned.
export const secondsOf = (time: string | null | undefined) => (time ? parseTime(time)?.seconds : undefined)

export function shownTime(time: string | null | undefined): string {
  const seconds = secondsOf(time)
  return seconds === undefined ? '' : clockText(seconds)
}

// Metres from kilometres. "1,234" is refused, because it is 1234 in some countries and 1.234 in others.
export function parseKm(typed: string): number | undefined {
  const text = plainText(typed).replace(/(km|公里|千米)$/i, '').replaceAll(' ', '').replace('。', '.')
  if (/^[1-9]\d{0,2},\d{3}$/.test(text)) return undefined
  const plain = /^\d{1,3}(,\d{3})+\.\d+$/.test(text) ? text.replaceAll(',', '') : (/^\d{1,3}(\.\d{3})+,\d+$/.test(text) ? text.replaceAll('.', '') : text).replace(',', '.')
  return /^\d+(\.\d+)?$/.test(plain) ? Math.round(Number(plain) * 1000) : undefined
}

// An empty cell means yes.
export const parseAllowed = (typed: string) => !/^(0|false|no|n|x|×|✗|否|不|不可|不可以|禁止)$/i.test(plainText(typed))
