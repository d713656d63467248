// Planted bugs: each file of sim/mutants says what to change in one source of the product. A mutant is that
// source, changed and compiled by itself, linked with everything else of the simulator, which must find it.
//   node tools/mutants.mjs [NAME...] [--seeds N] [--jobs N]   build, play, write sim/mutants/found.md
//     --agency           those of sim/agency/mutants, for the simulator of the agency cloud
//     --no-build         with CHEPIAO_PRESET: take its simulator as it was last built
//     --no-table         leave found.md as it is
//     --keep NAME,NAME   what these are found by, shrunk, becomes test/seeds/NAME.txt
//   node tools/mutants.mjs --check                                     only: is every anchor there exactly once?
import { execFileSync, spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
// An existing build serves for some bugs. For all, an optimised one plays the seeds sooner.
const preset = process.env.CHEPIAO_PRESET
const build = path.join(root, 'build', preset ?? 'mutants')

const args = process.argv.slice(2)
const take = (name, otherwise) => {
  const at = args.indexOf(name)
  return at < 0 ? otherwise : args.splice(at, 2)[1]
}
const flag = (name) => {
  const at = args.indexOf(name)
  return at >= 0 && args.splice(at, 1).length > 0
}
const seeds = Number(take('--seeds', 20000))
const jobs = Number(take('--jobs', os.availableParallelism?.() ?? os.cpus().length))
const keep = take('--keep', '').split(',')
const noTable = flag('--no-table')
const noBuild = flag('--no-build')
const onlyCheck = flag('--check')
const suite = flag('--agency')
  ? { folder: 'sim/agency/mutants', simulator: 'chepiao_agency_sim', perSeed: 5000, unit: 'tasks', options: [], command: './dev mutants --agency' }
  : { folder: 'sim/mutants', simulator: 'chepiao_sim', perSeed: 200, unit: 'wishes', options: ['--no-shrink'], scenario: 'fixed', stories: 'test/seeds', command: './dev mutants' }
const folder = path.join(root, suite.folder)

// file PATH / breaks INVARIANTS / wrong SENTENCE / perhaps "seeds none": too rare for chance, its story in test/seeds
// was written by hand / perhaps "scenario NAME": that one is played instead of `fixed`; then pairs of "--- before" and "--- after".
function read(name) {
  const text = fs.readFileSync(path.join(folder, `${name}.txt`), 'utf8')
  const [head, ...parts] = text.split(/^--- before\n/m)
  const field = (key) => head.match(new RegExp(`^${key} (.*)$`, 'm'))?.[1] ?? ''
  const edits = parts.map((part) => {
    const [before, after] = part.split(/^--- after\n?/m)
    return { before: before.replace(/\n$/, ''), after: (after ?? '').replace(/\n$/, '') }
  })
  return { name, file: field('file'), byStory: field('seeds') === 'none', scenario: field('scenario') || suite.scenario, breaks: field('breaks'), wrong: field('wrong'), edits }
}

function mutate(mutant) {
  let text = fs.readFileSync(path.join(root, mutant.file), 'utf8')
  for (const { before, after } of mutant.edits) {
    const times = text.split(before).length - 1
    if (times !== 1) {
      throw new Error(`${mutant.name}: its anchor is ${times} times in ${mutant.file}:\n${before}`)
    }
    text = text.replace(before, () => after)
  }
  return text
}

const all = fs
  .readdirSync(folder)
  .filter((f) => f.endsWith('.txt'))
  .map((f) => f.slice(0, -4))
  .sort()
for (const name of args) {
  if (!all.includes(name)) {
    console.error(`no mutant ${name}`)
    process.exit(2)
  }
}
const wanted = (args.length ? args : all).map(read)

function check() {
  let failed = 0
  for (const mutant of wanted) {
    try {
      if (!mutant.edits.length || !mutant.wrong || !mutant.breaks) throw new Error(`${mutant.name}: not whole`)
      mutate(mutant)
    } catch (error) {
      console.log(error.message)
      ++failed
    }
  }
  console.log(`${wanted.length - failed} passed, ${failed} failed`)
  return failed
}

if (onlyCheck) {
  process.exit(check() ? 1 : 0)
}
if (check()) {
  process.exit(1)
}

const run = (program, list, options = {}) =>
  new Promise((resolve) => {
    const child = spawn(program, list, { cwd: build, ...options })
    let said = ''
    child.stdout.on('data', (data) => (said += data))
    child.stderr.on('data', (data) => (said += data))
    child.on('close', (status) => resolve({ status, said }))
  })
const shell = (command) => run('bash', ['-c', command])

const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim()
if (!noBuild) {
  console.log('building the simulator')
  if (!preset) execFileSync('cmake', ['--preset', 'release', '-B', build, '-DCHEPIAO_UNITY=OFF'], { cwd: root, stdio: 'ignore' })
  const built = preset
    ? await run('bash', [path.join(root, 'tools/build.sh'), preset, suite.simulator])
    : await run('ninja', ['-j', String(jobs), suite.simulator])
  if (built.status !== 0) {
    console.log(built.said.slice(-4000))
    process.exit(1)
  }
}
const commands = execFileSync('ninja', ['-C', build, '-t', 'commands', suite.simulator], { encoding: 'utf8', maxBuffer: Infinity })
  .trim()
  .split('\n')
const compiled = new Map(commands.filter((line) => / -c \S+$/.test(line)).map((line) => [path.resolve(build, line.split(' ').at(-1)), line]))

// The linker gets copies, so the build may go on meanwhile.
const work = path.join(build, 'mutant')
const shared = path.join(work, 'shared')
fs.rmSync(shared, { recursive: true, force: true })
fs.mkdirSync(shared, { recursive: true })
const linkLine = commands.at(-1).replace(/(?<= )[\w.][^ ]*\.[ao](?= )/g, (input) => {
  const copy = path.join(shared, input.replaceAll('/', '-'))
  if (!fs.existsSync(copy)) fs.copyFileSync(path.join(build, input), copy)
  return copy
})

// Writes the source, and compiles it with the flags of `unit`.
async function compile(source, text, unit) {
  fs.writeFileSync(source, text)
  const command = compiled
    .get(unit)
    .replace(/( -MD -MT \S+ -MF \S+)? -o \S+ -c \S+$/, ` -w -iquote ${path.dirname(unit)} -o ${source}.o -c ${source}`)
    .replace(' -Werror', '')
  const { status, said } = await shell(command)
  if (status !== 0) throw new Error(`${source} does not compile:\n${said}`)
  return `${source}.o`
}

// The source in which a file is compiled: itself, or for a header the one beside it that includes it.
const includeLine = (header) => `#include "${header.replace('src/', '')}"`
function sourceOf(file) {
  if (!file.endsWith('.h')) return file
  const beside = fs.readdirSync(path.join(root, path.dirname(file))).map((name) => path.join(path.dirname(file), name))
  return beside.find((each) => each.endsWith('.cc') && fs.readFileSync(path.join(root, each), 'utf8').includes(includeLine(file)))
}

const includeOf = (file) => new RegExp(`#include "[./]*${file}"`)
function unitOf(file) {
  const own = path.join(root, file)
  return compiled.has(own) ? own : [...compiled.keys()].find((each) => each.includes('/unity/') && includeOf(file).test(fs.readFileSync(each, 'utf8')))
}

const sharedObjects = new Map()
function compileOnce(name, text, unit) {
  if (!sharedObjects.has(name)) sharedObjects.set(name, compile(path.join(shared, name), text, unit))
  return sharedObjects.get(name)
}

// A batch takes long to compile, so it is split once: into each source that has a wanted bug, and the rest.
async function restOfBatch(batch, file) {
  let rest = fs.readFileSync(batch, 'utf8')
  const objects = []
  for (const other of new Set(wanted.map((each) => sourceOf(each.file)))) {
    if (!includeOf(other).test(rest)) continue
    rest = rest.replace(includeOf(other), '')
    if (other !== file) objects.push(await compileOnce(other.replaceAll('/', '-'), `#include "${path.join(root, other)}"\n`, batch))
  }
  return [...objects, await compileOnce(path.basename(batch), rest, batch)]
}

async function make(mutant) {
  const place = path.join(work, mutant.name)
  fs.mkdirSync(place, { recursive: true })
  const program = path.join(place, 'sim')
  const source = sourceOf(mutant.file)
  const unit = unitOf(source)
  const text =
    source === mutant.file ? mutate(mutant) : fs.readFileSync(path.join(root, source), 'utf8').replace(includeLine(mutant.file), () => mutate(mutant))
  const objects = [await compile(path.join(place, path.basename(source)), text, unit)]
  if (unit !== path.join(root, source)) objects.push(...(await restOfBatch(unit, source)))
  // Among the objects, so that the library's own are not pulled in.
  const linked = await shell(linkLine.replace(` -o ${suite.simulator} `, ` -o ${program} ${objects.join(' ')} `))
  if (linked.status !== 0) throw new Error(`${mutant.name} does not link:\n${linked.said}`)
  return program
}

async function playStory(mutant, program) {
  const story = path.join(root, 'test/seeds', `${mutant.name}.txt`)
  // A story that fails by itself shows nothing.
  if ((await run(path.join(build, 'chepiao_sim'), ['--story', story])).status !== 0) {
    throw new Error(`${mutant.name}: its story fails without it`)
  }
  const { status, said } = await run(program, ['--story', story])
  fs.rmSync(program)
  const seen = said.match(/^\w+\.txt: (.*)$/m)?.[1] ?? said.slice(-200)
  return { mutant, seed: 0, found: status !== 0, how: seen }
}

const page = path.join(folder, 'found.md')
const rows = new Map(
  [...(fs.existsSync(page) ? fs.readFileSync(page, 'utf8') : '').matchAll(/^\| `(\w+)` \| .*$/gm)].map((m) => [m[1], m[0]])
)
const seedOf = (row) => Number(row?.match(/ \| (\d+) \| \d+ \| /)?.[1] ?? 0)

async function hunt(mutant) {
  const program = await make(mutant)
  if (mutant.byStory) {
    return playStory(mutant, program)
  }
  const only = mutant.scenario ? ['--scenario', mutant.scenario] : []
  const play = (first, last) => run(program, ['--seeds', `${first}..${last}`, '--failures', '1', ...only, ...suite.options])
  // A rare bug takes minutes to find, and its last seed may still show it.
  const known = seedOf(rows.get(mutant.name))
  const again = known > 20 && (await play(known, known))
  const { status, said } = again && again.status !== 0 ? again : await play(1, seeds)
  const found = said.match(/^seed (\d+): (.*)$/m)
  if (keep.includes(mutant.name) && found) {
    const kept = await run(program, ['--seed', found[1], '--keep', path.join(work, mutant.name)])
    const story = path.join(work, mutant.name, `seed-${found[1]}.txt`)
    if (fs.existsSync(story)) {
      const text = fs.readFileSync(story, 'utf8').split('\n').slice(2).join('\n')
      const title = `# Found the planted bug "${mutant.wrong}"\n`
      fs.writeFileSync(path.join(root, 'test/seeds', `${mutant.name}.txt`), title + text)
    } else {
      console.log(kept.said)
    }
  }
  const story = path.join(root, suite.stories ?? '', `${mutant.name}.txt`)
  if (suite.stories && fs.existsSync(story) && (await run(program, ['--story', story])).status === 0) {
    throw new Error(`${mutant.name}: its story test/seeds/${mutant.name}.txt no longer shows it`)
  }
  fs.rmSync(program)
  const how = said.match(/^CHECK failed: .*$/m)?.[0] ?? found?.[2] ?? `not found (exit ${status})`
  return { mutant, seed: found ? Number(found[1]) : 0, found: Boolean(found), how }
}

const results = []
const queue = [...wanted]
// A run that is told to stop still records the bugs that it has played.
let unplayed = 0
process.once('SIGTERM', () => (unplayed = queue.splice(0).length))
await Promise.all(
  Array.from({ length: jobs }, async () => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      let result
      try {
        result = await hunt(next)
      } catch (error) {
        result = { mutant: next, seed: 0, found: false, how: error.message }
      }
      results.push(result)
      const by = result.seed ? `found by seed ${result.seed}` : result.found ? 'found by its story' : 'NOT FOUND'
      console.log(`${by}: ${next.name}: ${result.how}`)
    }
  })
)
results.sort((a, b) => a.mutant.name.localeCompare(b.mutant.name))
const missed = results.filter((r) => !r.found)
function finish() {
  console.log(`${results.length - missed.length} passed, ${missed.length} failed${unplayed ? `, ${unplayed} skipped` : ''}`)
  process.exit(missed.length || unplayed ? 1 : 0)
}
if (noTable) finish()

// The table keeps one row a bug: those played now are new, the others stay as they were found.
const cell = (text) => text.replaceAll('|', '\\|').replace(/\b[0-9a-f]{32}\b/g, '…')
for (const r of results) {
  const tried = r.seed ? `${r.seed} | ${r.seed * suite.perSeed}` : r.found ? 'its story | ' : 'not found | '
  rows.set(
    r.mutant.name,
    `| \`${r.mutant.name}\` | ${r.mutant.wrong} | ${r.mutant.file.replace('src/', '')} | ${r.mutant.breaks} | ${tried} | ` +
      `${cell(r.how.split('\n')[0])} | ${commit} |`
  )
}
const shown = all.filter((name) => rows.has(name)).map((name) => rows.get(name))
const seedsOf = shown.map(seedOf)
const byStory = shown.filter((row) => row.includes('| its story |')).length
const waiting = all.length - shown.length
const inOrder = seedsOf.filter((n) => n > 0).sort((a, b) => a - b)
fs.writeFileSync(
  page,
  [
    '# Planted bugs, and how soon the simulator finds them',
    '',
    `Each line is a bug planted in a copy of one source of the product (\`${suite.folder}/<name>.txt\`), played with the seed that last found it, or else seeds 1, 2, 3 …`,
    `of ${suite.perSeed} ${suite.unit} until one failed${suite.stories ? `; "its story": too rare for that, \`${suite.stories}/<name>.txt\` was written for it` : ''}. \`${suite.command}\` plays all, \`${suite.command} NAME...\` some; "at" is the commit they were last`,
    'planted in.',
    '',
    `${inOrder.length + byStory} of ${shown.length} found${waiting ? `, ${waiting} are not in this table yet` : ''}; median ${inOrder[Math.floor(inOrder.length / 2)] ?? '-'} seeds, most ${inOrder.at(-1) ?? '-'}.`,
    '',
    `| name | bug | in | breaks | seeds | ${suite.unit}, at most | what was seen | at |`,
    '|---|---|---|---|---:|---:|---|---|',
    ...shown,
    ''
  ].join('\n')
)
finish()
