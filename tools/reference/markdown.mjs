// Markdown formatting for the generated pages.

export const code = (text) => `\`${text}\``

// Outside code spans, a renderer would take <ADDRESS> for an HTML tag.
const escapeTags = (text) => text.replace(/`[^`]*`|</g, (match) => (match === '<' ? '&lt;' : match))
const row = (cells) => `| ${cells.map((cell) => escapeTags(String(cell)).replaceAll('|', '\\|')).join(' | ')} |`

export const table = (header, rows) => [row(header), `|${'---|'.repeat(header.length)}`, ...rows.map(row)].join('\n')

export const page = (...blocks) => `${blocks.filter(Boolean).join('\n\n')}\n`
