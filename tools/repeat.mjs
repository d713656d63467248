// `./dev repeat`: runs unit suites many times, shuffled, three programs to a core. A test that depends
// on thread timing or on the test before it can pass for weeks on an idle machine.
import { execFile } from 'node:child_process'
import { cpus } from 'node:os'
import { parseArgs } from 'node:util'
import { answersTo, build, listSuites, requireKnown } from './test/suites.mjs'
import { Tally } from './test/tally.mjs'

const { values: options, positionals: words } = parseArgs({
  options: { rounds: { type: 'string', default: '6' } },
  allowPositionals: true,
})
if (!/^[1-9]\d{0,3}$/.test(options.rounds)) {
  console.error('--rounds takes a number from 1 to 9999')
  process.exit(2)
}
// A program that is run in shards is repeated as a whole, so that any of its tests can follow any other.
const units = listSuites('dev').filter((suite) => suite.unit && suite.tier !== 'full' && !answersTo(suite, 'postgres'))
  .map(({ name, programs, command }) => ({ name: name.replace(/\/1$/, ''), programs, command: command.slice(command.indexOf(programs[0])) }))
  .filter((suite) => !/\/\d+$/.test(suite.name))
requireKnown(words, units)
const suites = units.filter((suite) => words.length === 0 || words.some((word) => answersTo(suite, word)))
if (!build('dev', suites.flatMap((suite) => suite.programs))) process.exit(1)

const tally = new Tally()
const runs = Array.from({ length: Number(options.rounds) }, (_, at) => suites.map((suite) => ({ suite, seed: at + 1 }))).flat()

async function work() {
  for (let run = runs.shift(); run; run = runs.shift()) {
    const [program, ...flags] = [...run.suite.command, '--gtest_shuffle', `--gtest_random_seed=${run.seed}`]
    const { output, status } = await new Promise((resolve) => {
      execFile(program, flags, { maxBuffer: 1 << 28 }, (error, out, err) =>
        resolve({ output: out + err, status: error ? 1 : 0 }))
    })
    tally.add(`${run.suite.name} seed ${run.seed}`, output, status)
  }
}
await Promise.all(Array.from({ length: 3 * cpus().length }, work))
tally.finish()
