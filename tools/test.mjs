// `./dev test`: builds the chosen suites, lets CTest run them in parallel, and adds up their counts.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { PassRecord } from './test/changes.mjs'
import { answersTo, build, buildFolder, listSuites, requireKnown, root } from './test/suites.mjs'
import { Tally } from './test/tally.mjs'

const flag = { type: 'boolean', default: false }
const { values: options, positionals: words } = parseArgs({
  options: { changed: flag, sanitizers: flag, full: flag, list: flag },
  allowPositionals: true,
})
const presets = options.full ? ['dev', 'asan', 'tsan'] : options.sanitizers ? ['asan', 'tsan'] : ['dev']
const tally = new Tally()
const started = performance.now()
const say = (text) => console.log(`[${Math.round((performance.now() - started) / 1000)} s] ${text}`)

function isChosen(suite) {
  if (suite.long && !options.full) return words.includes(suite.name)
  return words.length === 0 || words.some((word) => answersTo(suite, word))
}

function runSuites(preset, chosen) {
  const folder = buildFolder(preset)
  say(`${preset}: building for ${chosen.length} suites`)
  if (!build(preset, chosen.flatMap((suite) => suite.programs))) {
    tally.add(`${preset} build`, 'the build failed; see above', 1)
    return
  }
  const record = new PassRecord(root, folder)
  const changed = chosen.filter((suite) => record.hasChanged(suite))
  const suites = options.changed ? changed : chosen
  say(`${preset}: running ${suites.length} suites${options.changed ? `, ${chosen.length - suites.length} unchanged` : ''}`)
  if (suites.length === 0) return

  const logOf = (suite, kind) => join(folder, 'log', `${suite.name}.${kind}`)
  for (const suite of suites) ['log', 'status'].forEach((kind) => rmSync(logOf(suite, kind), { force: true }))
  // Many suites mostly wait, for timers or the disk.
  const jobs = 2 * cpus().length
  const pattern = `^(${suites.map((suite) => suite.name).join('|')})$`
  spawnSync('ctest', ['-j', String(jobs), '-R', pattern], { cwd: folder, stdio: 'inherit' })

  for (const suite of suites) {
    const read = (kind, otherwise) => (existsSync(logOf(suite, kind)) ? readFileSync(logOf(suite, kind), 'utf8') : otherwise)
    // A suite that timed out was killed before it could leave a status.
    record.record(suite, tally.add(`${preset} ${suite.name}`, read('log', 'it did not start'), Number(read('status', 1))))
  }
}

const known = new Map(presets.map((preset) => [preset, listSuites(preset)]))
requireKnown(words, [...known.values()].flat())
for (const [preset, suites] of known) {
  const chosen = suites.filter(isChosen)
  if (options.list) chosen.forEach((suite) => console.log(presets.length > 1 ? `${preset} ${suite.name}` : suite.name))
  else if (chosen.length > 0) runSuites(preset, chosen)
}
if (!options.list) {
  say('done; the output of each suite is in build/PRESET/log')
  tally.finish()
}
