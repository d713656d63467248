// A reader of constant tables in C++ source.

const literal = '"((?:[^"\\\\]|\\\\.)*)"'
const patterns = { name: '([\\w:]+)', number: '(\\d+)', text: literal }

// The rows `{a, b, ...}` whose columns have the given kinds: name, number or text.
export function rowsOf(formatted, kinds) {
  // clang-format breaks a long text into adjacent literals.
  const source = formatted.replace(/"\n\s*"/g, '')
  const row = new RegExp(`\\{${kinds.map((kind) => patterns[kind]).join(',\\s*')}\\}`, 'g')
  const rows = [...source.matchAll(row)].map((match) => match.slice(1).map((cell) => cell.replace(/\\(.)/g, '$1')))
  // A row in an unexpected form must not vanish from the reference unnoticed.
  const begun = source.match(new RegExp(`\\{${patterns[kinds[0]]},\\s*${patterns[kinds[1]]},`, 'g'))?.length ?? 0
  if (rows.length === 0 || rows.length !== begun) throw new Error(`parsed ${rows.length} of ${begun} table rows`)
  return rows
}
