// The whole-product walk. See README.md.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { Coverage } from './coverage.mjs'
import { randomSteps, scriptedSteps, yearOfSteps } from './plans.mjs'
import { shrink } from './shrink.mjs'
import { Stage } from './stage.mjs'
import { walk } from './walk.mjs'

const usage = 'usage: ./dev walk [--seed N | --seeds A..B] [--steps N] [--year] [--jobs N] [--script FILE] [--keep-going] [--replays N] [--out DIR]'

function readOptions() {
  const text = { type: 'string' }
  try {
    const flag = { type: 'boolean' }
    const { values } = parseArgs({ options: { seed: text, seeds: text, steps: text, jobs: text, script: text, out: text, replays: text, year: flag, 'keep-going': flag } })
    const [first, last = first] = (values.seeds ?? values.seed ?? '1').split('..').map(Number)
    const [steps, jobs, replays] = [values.steps ?? 1000, values.jobs ?? 1, values.replays ?? 100].map(Number)
    const counts = [first, last - first + 1, steps, jobs, replays]
    if (!counts.every((count) => Number.isInteger(count) && count > 0)) throw new Error('seeds, steps, jobs and replays are positive whole numbers')
    const script = values.script && readFileSync(values.script, 'utf8').split('\n').filter((line) => line.startsWith('{')).map((line) => JSON.parse(line))
    const out = values.out ?? fileURLToPath(new URL('../../build/walk', import.meta.url))
    return { first, last: script ? first : last, steps, jobs, replays, script, out, year: values.year, keepGoing: values['keep-going'] }
  } catch (error) {
    console.error(`${error.message}\n${usage}`)
    return process.exit(2)
  }
}

async function report(stage, failure, seed, { script, year, out, replays }) {
  console.log(`FAILED ${script ? 'script' : `seed ${seed}`}, step ${failure.script.at(-1).n}${failure.booking ? `, booking ${failure.booking}` : ''}: ${failure.kind}`)
  const small = script ? failure : await shrink(stage, failure, replays)
  const lines = [`# ${small.kind}`, ...small.text.split('\n').map((line) => `# ${line}`), ...small.script.map((step) => JSON.stringify(step))]
  console.log(lines.map((line) => `  ${line}`).join('\n'))
  if (script) return
  const file = join(out, `${year ? 'year' : 'seed'}-${seed}-step-${failure.script.at(-1).n}.jsonl`)
  mkdirSync(out, { recursive: true })
  writeFileSync(file, `${lines.join('\n')}\n`)
  console.log(`  Replay: ./dev walk --script ${file}`)
}

/** Walks every `jobs`-th seed. Only the first failure of each kind is shrunk. */
async function runJob(options, job) {
  const { first, last, jobs, steps, script, year, keepGoing } = options
  const [stage, coverage] = [new Stage(), new Coverage()]
  const result = { passed: 0, failed: 0, seconds: 0, kinds: [], seeds: [], counts: coverage.counts }
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))
  process.once('exit', () => stage.close())
  try {
    await stage.open()
    for (let seed = first + job; seed <= last && (keepGoing || result.failed === 0); seed += jobs) {
      const start = performance.now()
      const failures = await walk(stage, script ? scriptedSteps(script) : (year ? yearOfSteps : randomSteps)(seed, steps), { keepGoing, observer: coverage })
      result.seconds += (performance.now() - start) / 1000
      ++result[failures.length > 0 ? 'failed' : 'passed']
      if (failures.length > 0 && !script) result.seeds.push(seed)
      for (const failure of failures) {
        if (!result.kinds.includes(failure.kind)) await report(stage, failure, seed, options)
        result.kinds.push(failure.kind)
      }
    }
  } finally {
    stage.close()
  }
  return result
}

function forkJob(job) {
  const child = fork(fileURLToPath(import.meta.url), process.argv.slice(2), { env: { ...process.env, WALK_JOB: job } })
  let result = { passed: 0, failed: 1, seconds: 0, kinds: ['A job ended without a result'], seeds: [], counts: {} }
  child.on('message', (message) => (result = message))
  return once(child, 'close').then(() => result)
}

const options = readOptions()
if (!process.env.TMPDIR && existsSync('/dev/shm')) process.env.TMPDIR = '/dev/shm'

if (process.env.WALK_JOB) {
  process.send(await runJob(options, Number(process.env.WALK_JOB)), () => process.disconnect())
} else {
  const results = await Promise.all(options.jobs === 1 ? [runJob(options, 0)] : Array.from({ length: options.jobs }, (_, job) => forkJob(job)))
  const total = (field) => results.reduce((all, result) => all + result[field], 0)
  const coverage = new Coverage()
  for (const { counts } of results) coverage.add(counts)
  const steps = Object.values(coverage.counts.steps).reduce((all, count) => all + count, 0)
  if (!options.script) console.log(`${coverage}\n${steps} steps, ${Math.round(steps / total('seconds'))} a second in each job`)
  const kinds = results.flatMap((result) => result.kinds)
  for (const kind of new Set(kinds)) console.log(`${kinds.filter((each) => each === kind).length} x ${kind}`)
  const seeds = results.flatMap((result) => result.seeds)
  if (seeds.length > 0) console.log(`Seeds that failed: ${seeds.join(' ')}`)
  console.log(`${total('passed')} passed, ${total('failed')} failed`)
  process.exitCode = total('failed') > 0 ? 1 : 0
}
