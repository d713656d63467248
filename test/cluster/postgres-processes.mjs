// Freezing a PostgreSQL server, and killing it as a power failure would. Patroni detaches it, so it is in no process group of ours.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { POSTGRES_BIN } from '../support/postgres-bin.mjs'

export function signal(pid, name) {
  try {
    process.kill(pid, name)
  } catch (error) {
    if (error.code !== 'ESRCH') throw error
  }
}

function readOrEmpty(file) {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

const allPids = () => readdirSync('/proc').map(Number).filter(Boolean)
const parentOf = (pid) => Number(readOrEmpty(`/proc/${pid}/status`).match(/^PPid:\s*(\d+)/m)?.[1])

/** Stops the server of this data folder and its backends, and returns their pids. It is found by its arguments, because it writes its pid file late. */
export function freezePostgres(data) {
  const servers = allPids().filter((pid) => {
    const [program, ...words] = readOrEmpty(`/proc/${pid}/cmdline`).split('\0')
    return program === join(POSTGRES_BIN, 'postgres') && words.includes(data)
  })
  // The server first, so that it neither forks nor reacts to what happens to its backends.
  for (const pid of servers) signal(pid, 'SIGSTOP')
  const backends = allPids().filter((pid) => servers.includes(parentOf(pid)))
  for (const pid of backends) signal(pid, 'SIGSTOP')
  return [...backends, ...servers]
}

export function killPostgres(data) {
  for (const pid of freezePostgres(data)) signal(pid, 'SIGKILL')

  // A reboot would also free the shared memory and invalidate the pid file.
  const pidFile = join(data, 'postmaster.pid')
  const segment = readOrEmpty(pidFile).split('\n')[6]?.trim().split(/\s+/)[1]
  if (segment) spawnSync('ipcrm', ['-m', segment])
  rmSync(pidFile, { force: true })
}
