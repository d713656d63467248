// What to run on a terminal's machine.
import type { Terminal } from './api'

type Kind = Terminal['office_kind']

export const installCommand = 'python3 -m pip install ./clients/python'

const programs: Record<Kind, string> = { rail: 'chepiao agent', air: 'python3 terminal.py' }

// Both programs refuse plain HTTP to another machine unless it is asked for.
export function isUnencrypted(origin: string): boolean {
  const { protocol, hostname } = new URL(origin)
  return protocol === 'http:' && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)
}

export function enrolCommand(kind: Kind, origin: string, code: string): string {
  // A code may start with a dash, and would then be read as a flag.
  const flag = code.startsWith('-') ? `--code=${code}` : `--code ${code}`
  return `${programs[kind]} --server ${origin} ${flag}${isUnencrypted(origin) ? ' --plain' : ''}`
}

// Also the content of the agent's terminal.toml.
export const credentialsText = (origin: string, id: string, secret: string): string => `server = "${origin}"\nterminal = "${id}"\nsecret = "${secret}"`
