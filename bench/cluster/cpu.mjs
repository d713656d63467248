// CPU time of servers while a load runs, read from /proc.
import { readFileSync } from 'node:fs'

const TICKS_PER_SECOND = 100 // USER_HZ
const SAMPLE_MS = 100

// Of a process, its children, and the children that have ended.
function cpuSeconds(pid) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    const ticks = stat.slice(stat.lastIndexOf(')') + 2).split(' ').slice(11, 15).reduce((sum, each) => sum + Number(each), 0)
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').split(' ').filter(Boolean)
    return children.reduce((sum, child) => sum + cpuSeconds(child), ticks / TICKS_PER_SECOND)
  } catch (error) {
    if (error.code === 'ENOENT' || error.code === 'ESRCH') return 0
    throw error
  }
}

/**
 * Runs `load`, whose measured part is its last `seconds`. What comes before, such as password hashing, is left out.
 * @returns what `load` returns, and the cores that each of `servers` kept busy
 */
export async function withCores(servers, seconds, load) {
  const samples = []
  const sample = () => samples.push({ at: performance.now() / 1000, used: Object.values(servers).map(({ pid }) => cpuSeconds(pid)) })
  sample()
  const timer = setInterval(sample, SAMPLE_MS)
  const found = await load().finally(() => clearInterval(timer))
  const last = samples.at(-1)
  const first = samples.find(({ at }) => at >= last.at - seconds * 0.9 && at < last.at) ?? samples[0]
  const cores = Object.keys(servers).map((name, i) => [name, (last.used[i] - first.used[i]) / (last.at - first.at)])
  return { found, cores: Object.fromEntries(cores) }
}
