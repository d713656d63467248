import { addDays } from '@/i18n/format'

function realDate(year: number, month: number, day: number): string | undefined {
  const date = new Date(Date.UTC(year, month - 1, day))
  return date.getUTCMonth() === month - 1 && date.getUTCDate() === day ? date.toISOString().slice(0, 10) : undefined
}

// A travel date as a clerk types it: nothing for today, "+1", a day ("28"), a month and day ("1228",
// "12-28", "12月28日") or a whole date. Without a year or month it is the next such date.
export function parseTypedDate(typed: string, today: string): string | undefined {
  const text = typed.normalize('NFKC').trim().replace(/[日号]$/, '')
  if (text === '') return today
  if (/^\+\s*\d{1,3}$/.test(text)) return addDays(today, Number(text.slice(1)))
  const compact = /^(\d{4})?(\d\d)(\d\d)$/.exec(text)
  const parts = compact ? compact.slice(1).filter(Boolean) : text.split(/\s*[-/.。年月\s]\s*/)
  if (parts.length > 3 || !parts.every((part) => /^\d{1,4}$/.test(part))) return undefined
  const [day = 0, month, year] = parts.map(Number).reverse()
  if (year !== undefined && month !== undefined) return year >= 2000 ? realDate(year, month, day) : undefined
  const [thisYear = 0, thisMonth = 0] = today.split('-').map(Number)
  const candidates =
    month === undefined
      ? [0, 1, 2].map((ahead) => realDate(thisYear + Math.floor((thisMonth + ahead - 1) / 12), ((thisMonth + ahead - 1) % 12) + 1, day))
      : [0, 1].map((ahead) => realDate(thisYear + ahead, month, day))
  return candidates.find((date) => date !== undefined && date >= today)
}
