// A running wall clock that starts at a chosen instant, and the environment that gives it to a child process (libfaketime).
import { execFileSync, spawnSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { program } from '../../drill/server.mjs'

export const minute = 60_000
export const hour = 60 * minute
export const day = 24 * hour

// The dynamic loader expands $LIB.
const libfaketime = '/usr/$LIB/faketime/libfaketimeMT.so.1'

let preload
function preloadedLibraries() {
  if (preload) return preload
  // The loader only warns about a missing library, and the program would run with the real clock.
  if (spawnSync('true', { env: { PATH: process.env.PATH, LD_PRELOAD: libfaketime } }).stderr.length > 0) throw new Error('libfaketime is missing: install the package faketime')
  const linked = execFileSync('ldd', [program], { encoding: 'utf8' })
  // libfaketime allocates while it initialises, and jemalloc reads the clock while it does: they deadlock unless the
  // standard malloc and operator new come first.
  preload = linked.includes('libjemalloc') ? `${libfaketime} libc.so.6 libstdc++.so.6` : libfaketime
  return preload
}

export class Clock {
  constructor(start) {
    this.offset = new Date(start).getTime() - performance.now()
  }

  now() {
    return Math.floor(this.offset + performance.now())
  }

  // Affects only processes that start afterwards.
  advance(milliseconds) {
    this.offset += milliseconds
  }

  timestamp(fromNow = 0) {
    return new Date(this.now() + fromNow).toISOString().replace(/\.\d+/, '')
  }

  // In the zone of the fixture's operator, Asia/Shanghai.
  date(daysFromNow = 0) {
    return this.timestamp(8 * hour + daysFromNow * day).slice(0, 10)
  }

  environment() {
    // The test itself may run under faketime, whose shared state would override ours.
    const inherited = Object.entries(process.env).filter(([name]) => !name.startsWith('FAKETIME'))
    return {
      ...Object.fromEntries(inherited),
      LANG: 'C',
      LC_ALL: 'C',
      TZ: 'UTC',
      LD_PRELOAD: preloadedLibraries(),
      FAKETIME: `@${this.timestamp().replace('T', ' ').replace('Z', '')}`,
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
      FAKETIME_FORCE_MONOTONIC_FIX: '0',
      NO_FAKE_STAT: '1',
      ASAN_OPTIONS: `${process.env.ASAN_OPTIONS ?? ''}:verify_asan_link_order=0`,
    }
  }
}

// A killed process leaves these behind, and libfaketime then fails in the next process that gets its id.
export function removeClockFiles(pid) {
  for (const name of [`faketime_shm_${pid}`, `sem.faketime_sem_${pid}`]) rmSync(`/dev/shm/${name}`, { force: true })
}
