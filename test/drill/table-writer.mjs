// Writer of tables and settings files in the forms in which people and spreadsheets save them.
// A table is { header, rows }; a cell is a text or a typed value made by the functions below.
import { workbook } from './zip-writer.mjs'

export const whole = (value) => ({ type: 'whole', value })
export const decimal = (value) => ({ type: 'decimal', value }) // with at most two decimals
export const time = (minutes) => ({ type: 'time', value: minutes })
export const date = (isoDate) => ({ type: 'date', value: isoDate })
export const days = (weekdays, from, until, removed) => ({ type: 'days', value: { weekdays, from, until, removed } })

// The choices of a dialect. The first of each is the clean form.
export const choices = {
  container: ['text', 'xlsx'],
  encoding: ['utf-8', 'utf-8 with BOM', 'utf-16le with BOM', 'utf-16be with BOM', 'utf-16le', 'gb18030', 'windows-1252'],
  lineEnd: ['\n', '\r\n', '\r'],
  lastLineEnd: [true, false],
  separator: [',', ';', '\t', '|'],
  quotes: ['where needed', 'everywhere', 'stray'],
  padding: ['', ' '],
  header: ['lower', 'upper', 'capitalised'],
  columns: ['in order', 'reversed'],
  titleRows: [0, 1, 3],
  emptyRows: ['none', 'blank', 'separators'],
  rowEnds: ['full', 'short', 'trailing separator'],
  emptyOptionalFile: [false, true],
  dates: ['plain', 'slashes', 'dotted', 'chinese'],
  times: ['plain', 'short', 'seconds', 'AM/PM'],
  numbers: ['plain', 'point', 'comma'],
  lists: ['plain', 'spaces', 'commas', 'names', 'chinese'],
  width: ['half', 'full'],
}
export const clean = Object.fromEntries(Object.entries(choices).map(([name, values]) => [name, values[0]]))

// Whether a sample in this script can be written in the dialect. Windows-1252 has no Chinese, and
// nobody saves a Latin table in GB18030.
export function fits(dialect, script) {
  if (dialect.encoding === 'gb18030') return script === 'chinese'
  if (dialect.encoding !== 'windows-1252') return true
  return script === 'latin' && dialect.width === 'half' && dialect.dates !== 'chinese' && dialect.lists !== 'chinese'
}

const legacyCodes = new Map()

// Node only decodes these encodings, so the encoder is the inverse of its decoder.
function codesOf(encoding) {
  if (!legacyCodes.has(encoding)) {
    const range = (from, to) => Array.from({ length: to - from }, (_, i) => from + i)
    const high = range(0xa1, encoding === 'gb18030' ? 0xff : 0x100)
    const sequences = encoding === 'gb18030' ? high.flatMap((lead) => high.map((trail) => [lead, trail])) : high.map((byte) => [byte])
    const decoder = new TextDecoder(encoding)
    legacyCodes.set(encoding, new Map([...range(0, 0x80).map((byte) => [byte]), ...sequences].map((bytes) => [decoder.decode(Uint8Array.from(bytes)), bytes])))
  }
  return legacyCodes.get(encoding)
}

export function encoded(text, encoding) {
  const marked = encoding.endsWith('BOM') ? `\uFEFF${text}` : text
  if (encoding.startsWith('utf-8')) return Buffer.from(marked)
  if (encoding.startsWith('utf-16le')) return Buffer.from(marked, 'utf16le')
  if (encoding.startsWith('utf-16be')) return Buffer.from(marked, 'utf16le').swap16()
  const codes = codesOf(encoding)
  return Buffer.from([...text].flatMap((character) => {
    if (!codes.has(character)) throw new Error(`${encoding} has no ${character}`)
    return codes.get(character)
  }))
}

const two = (number) => String(number).padStart(2, '0')

function dateText(isoDate, dialect, plain = isoDate.replaceAll('-', '')) {
  const [y, m, d] = isoDate.split('-').map(Number)
  return { plain, slashes: `${y}/${m}/${d}`, dotted: `${two(d)}.${two(m)}.${y}`, chinese: `${y}年${m}月${d}日` }[dialect.dates]
}

function timeText(minutes, dialect) {
  const [h, m] = [Math.floor(minutes / 60), two(minutes % 60)]
  const clock = h < 24 ? `${h % 12 || 12}:${m}:00 ${h < 12 ? 'AM' : 'PM'}` : `${h}:${m}:00`
  return { plain: `${two(h)}:${m}:00`, short: `${h}:${m}`, seconds: `${h}:${m}:00`, 'AM/PM': clock }[dialect.times]
}

function daysText({ weekdays, from, until, removed }, dialect) {
  const names = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']
  const list = {
    plain: weekdays.join(''),
    spaces: weekdays.join(' '),
    commas: weekdays.join(','),
    names: weekdays.map((day) => names[day - 1]).join(', '),
    chinese: weekdays.map((day) => `周${'一二三四五六日'[day - 1]}`).join('、'),
  }[dialect.lists]
  const text = (day) => dateText(day, dialect, day)
  return [list, `${text(from)}..${text(until)}`, ...removed.map((day) => `-${text(day)}`)].join(' ')
}

const spellings = {
  whole: (value, { numbers }) => ({ plain: `${value}`, point: `${value}.0`, comma: `${value},0` })[numbers],
  decimal: (value, { numbers }) => ({ plain: `${value}`, point: value.toFixed(2), comma: value.toFixed(2).replace('.', ',') })[numbers],
  time: timeText,
  date: dateText,
  days: daysText,
}

function cellText(cell, dialect) {
  if (typeof cell === 'string') return cell
  const text = spellings[cell.type](cell.value, dialect)
  return dialect.width === 'half' ? text : text.replace(/[!-}]/g, (c) => String.fromCharCode(c.charCodeAt(0) + 0xfee0))
}

function sheetCell(cell, dialect) {
  if (cell.type === 'whole' || cell.type === 'decimal') return { number: cell.value, format: 'general' }
  if (cell.type === 'time') return { number: cell.value / 1440, format: cell.value < 1440 ? 'time' : 'duration' }
  if (cell.type === 'date') return { number: (Date.parse(cell.value) - Date.parse('1899-12-30')) / 86_400_000, format: 'date' }
  return cellText(cell, dialect)
}

function field(text, { quotes, separator, padding }) {
  if (quotes === 'stray' && text.includes('"')) return `"${text}"`
  const quoted = quotes === 'everywhere' || text.includes('"') || text.includes(separator)
  return padding + (quoted ? `"${text.replaceAll('"', '""')}"` : text) + padding
}

function layOut({ header, rows }, dialect) {
  const width = (header ?? rows[0]).length
  const blank = Array(width).fill('')
  const spell = { lower: (name) => name, upper: (name) => name.toUpperCase(), capitalised: (name) => name.replace(/(^|_)./g, (c) => c.toUpperCase()) }[dialect.header]
  // Columns without a header have only their order to tell them apart.
  const ordered = (row) => (header && dialect.columns === 'reversed' ? [...row].reverse() : row)
  const ended = (row) => {
    const last = row.map((cell) => cell !== '').lastIndexOf(true)
    return { full: row, short: row.slice(0, last + 1), 'trailing separator': [...row, ''] }[dialect.rowEnds]
  }
  const gap = { none: [], blank: [[]], separators: [blank] }[dialect.emptyRows]
  const titles = [['Timetable export', ...blank.slice(1)], [], ['Issued by the planning office']].slice(0, dialect.titleRows)
  const body = rows.map((row) => ended(ordered(row)))
  return [...gap, ...titles, ...(header ? [ended(ordered(header.map(spell)))] : []), ...body.slice(0, 1), ...gap, ...body.slice(1), ...gap]
}

const textFile = (lines, dialect) => encoded(lines.join(dialect.lineEnd) + (dialect.lastLineEnd ? dialect.lineEnd : ''), dialect.encoding)

// The name and content of a file in a dialect. `content` is a table, the lines of a settings file,
// or null for an optional table without rows, which gives no file or an empty one.
export function written(name, content, dialect) {
  if (content === null) return dialect.emptyOptionalFile ? [[name, encoded('', dialect.encoding)]] : []
  if (Array.isArray(content)) return [[name, textFile(content, dialect)]]
  const rows = layOut(content, dialect)
  if (dialect.container === 'xlsx') return [[name.replace(/\.\w+$/, '.xlsx'), workbook(rows.map((row) => row.map((cell) => sheetCell(cell, dialect))))]]
  return [[name, textFile(rows.map((row) => row.map((cell) => field(cellText(cell, dialect), dialect)).join(dialect.separator)), dialect)]]
}
