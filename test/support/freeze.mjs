// Freezing a process, for tests of stalls.
import { readdirSync, readFileSync } from 'node:fs'
import { until } from '../cluster/wait.mjs'

/** Returns when no thread runs. One thread gets the signal and stops the others, so they work on until it has a core. */
export async function freeze({ pid }) {
  process.kill(pid, 'SIGSTOP')
  const isStopped = (thread) => /^State:\s+T/m.test(readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8'))
  await until(`process ${pid} to stop`, () => readdirSync(`/proc/${pid}/task`).every(isStopped), { every: 1 })
}
