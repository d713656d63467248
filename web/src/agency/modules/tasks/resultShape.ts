// Reads the shape of JSON that an agent's own program reported. Nothing about it is trusted.
export type JsonObject = Record<string, unknown>

export interface Highlights {
  pnr?: string
  fare?: string
  tickets: string[]
  // What the highlights do not show.
  rest: unknown
}

const columnsMax = 16

export const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null && !Array.isArray(value)
export const isScalar = (value: unknown): boolean => typeof value !== 'object' || value === null
export const isEmpty = (value: unknown): boolean => (value ?? '') === '' || (!isScalar(value) && Object.keys(value as object).length === 0)

// Programs write ticketNo, ticket_no and TICKET-NO.
export const normalKey = (key: string): string => key.toLowerCase().replace(/[\s_-]/g, '')

// A value on one line, for a table cell.
export function inlineText(value: unknown): string {
  if (isScalar(value)) return String(value ?? '')
  if (Array.isArray(value)) return value.map(inlineText).join(value.every(isScalar) ? ', ' : '\n')
  return Object.entries(value as JsonObject).map(([key, each]) => `${key}: ${inlineText(each)}`).join(' · ')
}

// The columns of a list of objects in order of appearance, or nothing if it makes no table.
export function tableColumns(list: unknown[]): string[] | undefined {
  if (!list.every(isObject)) return undefined
  const columns = [...new Set(list.flatMap((row) => Object.keys(row)))]
  return columns.length > 0 && columns.length <= columnsMax ? columns : undefined
}

const isText = (value: unknown): boolean => (typeof value === 'string' && value !== '' && value.length <= 40) || typeof value === 'number'
const isTicketNumber = (value: unknown): boolean => isText(value) && String(value).length >= 7

export function highlightsOf(result: unknown): Highlights {
  if (!isObject(result)) return { tickets: [], rest: result }
  const rest = new Map(Object.entries(result))
  function take(names: string[], fits: (value: unknown) => boolean): unknown {
    const found = names.flatMap((name) => [...rest].filter(([key, value]) => normalKey(key) === name && fits(value)))[0]
    if (found) rest.delete(found[0])
    return found?.[1]
  }
  const pnr = take(['pnr'], isText)
  const fare = take(['fare', 'total'], isText)
  const tickets = take(['tickets', 'ticketnos', 'ticketnumbers', 'ticketno'], (value) => !isEmpty(value) && [value].flat().every(isTicketNumber))
  return { pnr: pnr?.toString(), fare: fare?.toString(), tickets: [tickets ?? []].flat().map(String), rest: Object.fromEntries(rest) }
}
