// Comparison of a recorded JSON value with a current one: fields may be added, but none may be missing or different.
const kindOf = (value) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value)
const brief = (value) => JSON.stringify(value).slice(0, 200)

// Returns one line for each difference. The rules take a path such as ".orders[].status":
// `varies` is true where only the field's presence counts, `grows` where a list may gain elements anywhere.
export function differences(recorded, current, rules = {}, path = '') {
  const pattern = path.replace(/\[\d+\]/g, '[]')
  if (current === undefined) return [`${path} is missing`]
  if (rules.varies?.(pattern)) return []
  const kind = kindOf(recorded)
  if (kind === 'object' && kindOf(current) === kind) {
    return Object.keys(recorded).flatMap((key) => differences(recorded[key], current[key], rules, `${path}.${key}`))
  }
  if (kind === 'array' && kindOf(current) === kind) {
    const compare = (index, element) => differences(recorded[index], element, rules, `${path}[${index}]`)
    if (rules.grows?.(pattern)) {
      return recorded.flatMap((element, index) => (current.some((each) => compare(index, each).length === 0) ? [] : [`${path} lacks ${brief(element)}`]))
    }
    if (recorded.length !== current.length) return [`${path} had ${recorded.length} elements and has ${current.length}`]
    return current.flatMap((element, index) => compare(index, element))
  }
  return recorded === current ? [] : [`${path} was ${brief(recorded)} and is ${brief(current)}`]
}

export function assertNone(problems) {
  if (problems.length > 0) throw new Error(problems.join('\n'))
}
