// A reader of the parts of Markdown that the documentation tests look at.

// Returns `blocks`, the fenced and indented code, and `prose`, the text with those blocks blanked out.
// A block is {language, text, line, directive}; the directive is the text of a <!-- test: ... --> comment before it.
export function parse(markdown) {
  const lines = markdown.split('\n')
  const prose = lines.map(() => '')
  const blocks = []
  let directive
  let inList = false
  for (let at = 0; at < lines.length; ++at) {
    const line = lines[at]
    const fence = line.match(/^\s*(```+|~~~+)\s*(\S*)/)
    if (fence) {
      const closing = lines.findIndex((each, index) => index > at && each.trim() === fence[1])
      if (closing < 0) throw new Error(`line ${at + 1}: the code block is not closed`)
      blocks.push({ language: fence[2], text: lines.slice(at + 1, closing).join('\n'), line: at + 2, directive })
      directive = undefined
      at = closing
    } else if (line.startsWith('    ') && !inList && !prose[at - 1]?.trim()) {
      blocks.push({ language: '', text: line.trim(), line: at + 1 })
    } else {
      if (/^\S/.test(line)) inList = /^([-*]|\d+\.) /.test(line)
      directive = line.match(/^<!-- test: (.*) -->$/)?.[1] ?? directive
      prose[at] = line
    }
  }
  return { blocks, prose: prose.join('\n') }
}

const codeSpan = /`((?:[^`\n]|\n(?!\n))+)`/g

export const codeSpans = (prose) => [...prose.matchAll(codeSpan)].map((match) => match[1].replace(/\s+/g, ' '))

export function linkTargets(prose) {
  const link = /\]\(([^)\s]+)(?: "[^"]*")?\)|^\[[^\]]+\]: (\S+)|(?:href|src)="([^"]+)"/gm
  return [...prose.replace(codeSpan, '').matchAll(link)].map((match) => match[1] ?? match[2] ?? match[3])
}

// The anchors that GitHub gives to the headings.
export function anchors(prose) {
  const seen = new Map()
  return [...prose.matchAll(/^#+ (.*)$/gm)].map(([, heading]) => {
    const plain = heading.replace(/\]\([^)]*\)/g, '').trim().toLowerCase()
    const slug = plain.replace(/[^\p{L}\p{N}_ -]/gu, '').replaceAll(' ', '-')
    const earlier = seen.get(slug) ?? 0
    seen.set(slug, earlier + 1)
    return earlier === 0 ? slug : `${slug}-${earlier}`
  })
}
