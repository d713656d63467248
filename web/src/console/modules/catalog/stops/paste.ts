import Papa from 'papaparse'
import { isBlank, parseAllowed, parseKm, parseTime, plainText } from './cells'
import { blankRow, textColumns, tidyTime, type StopRow, type TextColumn } from './rows'

// Reads a stop list that was copied from a spreadsheet, a web page or a text file.

export const stopsMax = 1000

type Column = TextColumn | 'code' | 'metres' | 'boards' | 'alights'
type Layout = (Column | undefined)[]

const headers: [Column, RegExp][] = [
  ['station', /^((station|stop)s?(name)?|name|place|location|(车站|站点|停靠站|经停站|途经站)(名|名称)?|站名|站|名称)$/],
  ['code', /^((station|stop)?(code|id)|(车站|站点)?(代码|编码)|电报码)$/],
  ['arrive', /^(arr(ive|ives|ival)?(time)?|(到达|到站)(时间|时刻)?|到点|到时|到)$/],
  ['depart', /^(dep(art|arts|arture)?(time)?|leaves?|time|(出发|发车|开车|离站)(时间|时刻)?|[发开][点时]?|时间|时刻)$/],
  ['metres', /^distancem$/],
  ['km', /^(kms?|kilomet(re|er)s?|dist(ance)?(km)?|(累计|运行)?(里程|距离)(km|公里|千米)?|公里数?)$/],
  ['boards', /^(boards?|boarding|pickup|可?上[车客])$/],
  ['alights', /^(alights?|alighting|dropoff|setdown|可?下[车客])$/],
]

const headerLayout = (cells: string[]): Layout =>
  cells.map((cell) => headers.find(([, pattern]) => pattern.test(plainText(cell).toLowerCase().replace(/[\s_.()[\]/:-]/g, '')))?.[0])
const isHeader = (cells: string[]) => headerLayout(cells).filter(Boolean).length >= Math.min(2, cells.length)

// Without separators, a space ends a cell only before a number or a dash, since names have spaces.
const splitAtSpaces = (line: string) =>
  isHeader(plainText(line).split(' ')) ? plainText(line).split(' ') : plainText(line).replace(/^(\d+)\.? /, '$1\t').split(/\t| (?=\d|[-—–]+(?: |$))/)

function tableOf(copied: string): string[][] {
  const text = copied.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n')
  const lines = text.split('\n').filter((line) => line.trim())
  const isUsual = (mark: string) => lines.filter((line) => line.replace(/\d,\d+(?= |$)/g, '').includes(mark)).length * 2 > lines.length
  const delimiter = text.includes('\t') ? '\t' : [';', '；', '|', ',', '，'].find(isUsual)
  const table = delimiter ? Papa.parse<string[]>(text, { delimiter, newline: '\n' }).data : lines.map(splitAtSpaces)
  return table.map((cells) => cells.map((cell) => cell.replace(/\s+/g, ' ').trim().replace(/^="(.*)"$/, '$1'))).filter((cells) => cells.some(Boolean))
}

// Tells the columns by their content, if one holds names and a later one times.
function guessLayout(table: string[][]): Layout | undefined {
  const kinds = Array.from({ length: Math.max(...table.map((cells) => cells.length)) }, (_, index) => {
    const cells = table.map((each) => each[index] ?? '').filter((cell) => !isBlank(cell))
    const isNumber = (cell: string) => parseKm(cell) !== undefined && !/^0\d{3}$/.test(cell)
    if (cells.length === 0) return 'blank'
    // One time is enough, so that the wrong ones of its column are shown rather than dropped.
    if (cells.some((cell) => !isNumber(cell) && parseTime(cell))) return 'time'
    return cells.filter(isNumber).length * 2 >= cells.length ? 'number' : 'text'
  })
  const firstTime = kinds.indexOf('time')
  const station = kinds.lastIndexOf('text', firstTime)
  if (firstTime < 0 || station < 0) return undefined
  const secondTime = kinds.indexOf('time', firstTime + 1)
  const layout: Layout = []
  layout[station] = 'station'
  layout[firstTime] = secondTime < 0 ? 'depart' : 'arrive'
  if (secondTime >= 0) layout[secondTime] = 'depart'
  // Minutes of waiting are numbers too, but only distances keep rising.
  const rises = (index: number) => {
    const metres = table.flatMap((cells) => parseKm(cells[index] ?? '') ?? [])
    return metres.slice(1).filter((value, at) => value <= (metres[at] ?? 0)).length * 4 < metres.length
  }
  const km = kinds.findIndex((kind, index) => kind === 'number' && index > station && rises(index))
  if (km >= 0) layout[km] = 'km'
  return layout
}

function fill(row: StopRow, layout: Layout, cells: string[]) {
  for (const [index, column] of layout.entries()) {
    // Of two columns for one thing, such as arrival time and "time", the first counts.
    if (column === undefined || layout.indexOf(column) !== index) continue
    const cell = cells[index] ?? ''
    if (column === 'station' || (column === 'code' && !layout.includes('station'))) Object.assign(row, { station: cell, code: undefined })
    else if (column === 'arrive' || column === 'depart') row[column] = tidyTime(cell)
    else if (column === 'km') row.km = isBlank(cell) ? '' : plainText(cell)
    else if (column === 'metres') row.km = /^\d+$/.test(cell) ? String(Number(cell) / 1000) : cell
    else if (column !== 'code') row[column] = parseAllowed(cell)
  }
}

export interface Pasted {
  rows: StopRow[]
  count: number
}

// The rows after a paste at a cell; nothing if the text is one value for that cell. A whole list in the
// first row replaces the stops, and anything else overwrites cells as in a spreadsheet.
export function pasteStops(rows: StopRow[], at: { row: number; column: TextColumn }, text: string): Pasted | undefined {
  if (!/[\t\r\n]/.test(text.replace(/[\r\n]+$/, ''))) return undefined
  const table = tableOf(text)
  const headerAt = table.findIndex((cells, index) => index < 5 && (cells.length > 1 || table.every((each) => each.length === 1)) && isHeader(cells))
  const header = table[headerAt]
  const body = table.slice(headerAt + 1).filter((cells) => String(cells) !== String(header))
  if (body.length === 0) return { rows, count: 0 }
  const named = header ? headerLayout(header) : guessLayout(body)
  const layout = named ?? textColumns.slice(textColumns.indexOf(at.column))
  const hasTimes = layout.slice(0, Math.max(...body.map((cells) => cells.length))).some((column) => column === 'arrive' || column === 'depart')
  const isWholeList = at.row === 0 && body.length > 1 && hasTimes && (layout.includes('station') || layout.includes('code'))

  const result = isWholeList ? [] : rows.map((row) => ({ ...row }))
  for (const [index, cells] of body.entries()) fill((result[at.row + index] ??= blankRow()), named ?? layout.slice(0, cells.length), cells)
  const last = result.at(-1)
  if (isWholeList && last && !layout.includes('arrive')) [last.arrive, last.depart] = [last.depart, '']
  return { rows: result, count: body.length }
}
