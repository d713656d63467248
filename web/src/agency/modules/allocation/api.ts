import { get } from '@/api/client'
import { serverNow } from '@/api/clock'
import type { Schemas } from '@/api/types'

type Terminal = Schemas['AgencyTerminal']

export interface TerminalShare extends Terminal {
  tasks: number
  // The mean time of one task, if any was started.
  seconds: number | undefined
}

// Every terminal of the user, also the idle ones, with the tasks that it finished in the last `hours`.
export async function loadSpread(hours: number, signal: AbortSignal): Promise<TerminalShare[]> {
  const from = new Date(serverNow() - hours * 3_600_000).toISOString().replace(/:.*/, ':00:00Z')
  const [{ terminals }, { rows }] = await Promise.all([
    get('/admin/agency/terminals', { signal }),
    get('/admin/agency/statistics', { query: { by: 'terminal', from }, signal }),
  ])
  const sums = new Map(rows.map((row) => [row.terminal_id, row]))
  return terminals
    .map((terminal) => {
      const { tasks = 0, begun = 0, worked_ms = 0 } = sums.get(terminal.terminal_id) ?? {}
      return { ...terminal, tasks, seconds: begun ? worked_ms / begun / 1000 : undefined }
    })
    .sort((a, b) => b.tasks - a.tasks)
}
