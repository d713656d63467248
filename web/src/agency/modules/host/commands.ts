// Host commands as they are typed. See docs/agencies/host-commands.md.

export type Risk = 'end' | 'cancel' | 'remove' | 'split' | 'issue' | 'refund'

const risks: [RegExp, Risk][] = [
  [/^[@\\]/, 'end'],
  [/^XEPNR/i, 'cancel'],
  [/^XEP?([\s:/\d]|$)/i, 'remove'],
  [/^SP([\s:/\d]|$)/i, 'split'],
  [/^(ETDZ|ETRY)/i, 'issue'],
  // Without D, TRFD only quotes.
  [/^VT|^TRFD.*\bD\b/i, 'refund'],
]

// Splits and normalises a text as the host does, so that each command is sent as it was checked.
export function commandsIn(text: string): string[] {
  return text
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[▶►\r]/g, '')
    .split(/[\n^|]/)
    .map((line) => line.replace(/^[>\s]+/, '').trim())
    .filter(Boolean)
}

// Why a command needs confirmation, if it does.
export const riskOf = (command: string): Risk | undefined => risks.find(([pattern]) => pattern.test(command))?.[1]

// 25NOV
export const hostDate = (day: Date): string =>
  `${String(day.getDate()).padStart(2, '0')}${day.toLocaleString('en-US', { month: 'short' }).toUpperCase()}`
