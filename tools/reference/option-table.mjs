// The table of a command's arguments and options.
import { code, table } from './markdown.mjs'

function valueOf({ type, constraint, repeatable }) {
  const range = constraint?.match(/^INT in \[(\d+) - (\d+)\]$/)
  const choices = constraint?.match(/^\{(.*)\}$/)?.[1].split(',')
  let value = (constraint ?? type ?? '').toLowerCase().replace(/^u?int$/, 'integer')
  if (range) value = `${range[1]} to ${range[2]}`
  if (choices) value = choices.map(code).join(', ')
  return repeatable ? `${value}, one or more` : value
}

function defaultOf({ required, fallback }) {
  if (required) return 'required'
  return fallback ? code(fallback) : ''
}

function descriptionOf({ description, needs }) {
  return [description, needs.length > 0 && `needs ${needs.map(code).join(', ')}`].filter(Boolean).join('; ')
}

export const optionTable = (options) =>
  table(
    ['name', 'value', 'default', 'description'],
    options.map((option) => [code(option.name), valueOf(option), defaultOf(option), descriptionOf(option)]),
  )
