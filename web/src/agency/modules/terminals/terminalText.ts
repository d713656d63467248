// Terminals as people type and read them.
import type { OwnTerminal, Status, Terminal } from './api'

export const pidsAtOnceMax = 200

export const labelOf = ({ office, pid }: Pick<Terminal, 'office' | 'pid'>): string => `${office} / ${pid}`
export const isPid = (text: string): boolean => /^[A-Z0-9]{1,16}$/.test(text)
export const typedPid = (text: string): string => text.normalize('NFKC').trim().toUpperCase()
export const splitList = (text: string): string[] => text.normalize('NFKC').split(/[\s,;、]+/).filter(Boolean)

// "A08-A11" or "A08-11" is four PIDs. What is no range stays as it is, to be refused by name.
function expand(word: string): string[] {
  const [, prefix = '', first = '', again, last = ''] = word.match(/^([A-Z0-9]*?)(\d{1,9})-([A-Z0-9]*?)(\d{1,9})$/) ?? []
  const count = Number(last) - Number(first) + 1
  if (!first || (again && again !== prefix) || count < 1) return [word]
  return Array.from({ length: Math.min(count, pidsAtOnceMax + 1) }, (_, index) => prefix + String(Number(first) + index).padStart(first.length, '0'))
}

// The PIDs in a typed or pasted list, each once.
export const parsePids = (text: string): string[] => [...new Set(splitList(typedPid(text).replace(/[ \t]*[-~–—至到][ \t]*/g, '-')).flatMap(expand))]

// The users' list has no `status`.
export function statusOf({ online, mode, running }: OwnTerminal): Status {
  if (!online) return 'offline'
  if (mode === 'quiet') return 'quiet'
  return running > 0 ? 'busy' : 'online'
}
