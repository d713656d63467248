// The table of a command's arguments and options.
import { code, table } from './markdown.mjs'

const isPositional = ({ name }) => !name.startsWith('-')

// As it is typed: `--port 0..65535`, `--proxy TEXT ...`, or `USERNAME` for a positional argument.
export function usageOf(option) {
  const { name, type, constraint, repeatable } = option
  const range = constraint?.match(/^INT in \[(\d+) - (\d+)\]$/)
  const value = range ? `${range[1]}..${range[2]}` : (constraint ?? type)
  const usage = isPositional(option) ? name.toUpperCase() : [name, value].filter(Boolean).join(' ')
  return repeatable ? `${usage} ...` : usage
}

function descriptionOf(option) {
  const { description, type, constraint, needs, required, fallback } = option
  return [
    description,
    isPositional(option) && (constraint ?? type) !== 'TEXT' && `type: ${constraint ?? type}`,
    required && !isPositional(option) && 'required',
    fallback && `default: ${code(fallback)}`,
    needs.length > 0 && `needs ${needs.map(code).join(', ')}`,
  ]
    .filter(Boolean)
    .join('; ')
}

export const optionTable = (options) =>
  table(
    ['option', 'description'],
    options.map((option) => [code(usageOf(option)), descriptionOf(option)]),
  )
