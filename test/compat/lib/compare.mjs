// Comparison of a recorded JSON value with a current one: fields may be added, but none may be missing or different.
const kindOf = (value) => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value)
const brief = (value) => JSON.stringify(value).slice(0, 200)

// Returns one line for each difference. The rules take a path such as ".orders[].status":
// `varies` is true where only the field's presence counts, `grows` where a list may gain elements anywhere.
export function differences(recorded, current, rules = {}, path = '') {
  if (current === undefined) return [`${path} is missing`]
  if (recorded === current) return []
  const pattern = path.replace(/\[\d+\]/g, '[]')
  if (rules.varies?.(pattern)) return []
  const kind = kindOf(recorded)
  if (kind === 'object' && kindOf(current) === kind) {
    return Object.keys(recorded).flatMap((key) => differences(recorded[key], current[key], rules, `${path}.${key}`))
  }
  if (kind === 'array' && kindOf(current) === kind) {
    const compare = (index, element) => differences(recorded[index], element, rules, `${path}[${index}]`)
    if (rules.grows?.(pattern)) {
      // The lists are long and mostly keep their order, so each search starts after the last match.
      let next = 0
      const isPresent = (index) => current.some(() => compare(index, current[next++ % current.length]).length === 0)
      return recorded.flatMap((element, index) => (isPresent(index) ? [] : [`${path} lacks ${brief(element)}`]))
    }
    if (recorded.length !== current.length) return [`${path} had ${recorded.length} elements and has ${current.length}`]
    return current.flatMap((element, index) => compare(index, element))
  }
  return [`${path} was ${brief(recorded)} and is ${brief(current)}`]
}

export function assertNone(problems) {
  if (problems.length > 0) throw new Error(problems.join('\n'))
}
