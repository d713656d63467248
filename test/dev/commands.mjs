// Smoke test of every command in `./dev help`, on the programs that `./dev test` has built.
// With --slow it tries the few that take minutes, and otherwise the rest.
import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../../tools/test/suites.mjs'
import { runCases } from './cases.mjs'
import { tryCluster } from './cluster-command.mjs'

const scratch = mkdtempSync(join(tmpdir(), 'chepiao-commands-'))
process.on('exit', () => rmSync(scratch, { recursive: true }))
const env = { ...process.env, CHEPIAO_PRESET: 'dev' }

function dev(...words) {
  const { status, stdout, stderr } = spawnSync('./dev', words, { cwd: root, env, encoding: 'utf8', maxBuffer: 1 << 26 })
  assert.equal(status, 0, `./dev ${words.join(' ')}\n${stdout}${stderr}`)
  return stdout
}
const passes = (...words) => assert.match(dev(...words), /^[1-9]\d* passed, 0 failed/m)

/** Starts a demo, asks it for a station, and stops it. @returns {Promise<string>} what it printed */
async function tryDemo(program, words, cwd) {
  const child = spawn(program, [...words, '--port', '0'], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let log = ''
  child.stderr.on('data', (chunk) => (log += chunk))
  const exit = once(child, 'exit')
  let output = ''
  try {
    const url = await new Promise((resolve, reject) => {
      child.stdout.on('data', (chunk) => {
        const found = (output += chunk).match(/(http:\/\/127\.0\.0\.1:\d+)\s/)
        if (found) resolve(found[1])
      })
      exit.then(() => reject(new Error(`it ended: ${output}${log}`)))
    })
    assert.match(await (await fetch(`${url}/api/v1/stations?q=beijing`)).text(), /北京南/)
    assert.match(await (await fetch(url)).text(), /<script type="module"/)
  } finally {
    child.kill()
    await exit
  }
  return output
}

const commands = {
  run: () => tryDemo('./dev', ['run', '--data', join(scratch, 'run')], root),
  cluster: () => tryCluster(['./dev', 'cluster'], { cwd: root, env }),
  test() {
    assert.match(dev('test', '--list', 'drill'), /^quick +dev +drill\/kill$/m)
    assert.equal(spawnSync('./dev', ['test', '--ci', 'quota'], { cwd: root }).status, 2, 'a run of no suite does not pass')
  },
  repeat: () => passes('repeat', '--rounds', '2', 'platform/base'),
  lint: () => assert.match(dev('lint', '--list'), /^tools\/lint\.mjs$/m),
  generate() {
    const generated = () => ['openapi/chepiao.json', 'web/src/api/schema.d.ts'].map((file) => readFileSync(join(root, file), 'utf8')).join()
    const before = generated()
    dev('generate')
    assert.ok(generated() === before, 'the generated files were stale')
  },
  async build() {
    copyFileSync(join(root, dev('build').trim()), join(scratch, 'chepiao'))
    const commit = execFileSync('git', ['rev-parse', '--short=8', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim()
    assert.match(execFileSync(join(scratch, 'chepiao'), ['--version'], { encoding: 'utf8' }), new RegExp(`^\\d+\\.\\d+\\.\\d+-dev \\(commit ${commit}(-dirty)?\\)\\n$`))
    assert.match(await tryDemo('./chepiao', ['demo'], scratch), /Loading the demo/, 'a copy runs anywhere')
    assert.doesNotMatch(await tryDemo('./chepiao', ['demo'], scratch), /Loading the demo/, 'and imports once')
  },
  package() {
    const made = dev('package').trim()
    assert.match(made, /chepiao_\d+\.\d+\.\d+~dev\+git\d{8}\.\d{6}\.[0-9a-f]{8,}\+deb\d+_\w+\.deb$/)
    const contents = execFileSync('dpkg-deb', ['--contents', made], { encoding: 'utf8' })
    const depends = execFileSync('dpkg-deb', ['--field', made, 'Depends'], { encoding: 'utf8' })
    for (const name of ['fonts-noto-core', 'fonts-noto-cjk', 'libphonenumber8', 'libgrpc++']) assert.ok(depends.includes(name), name)
    for (const file of ['usr/bin/chepiao', 'usr/share/chepiao/serve.toml', 'proto/chepiao/v1/orders.proto', 'doc/chepiao/quickstart.md']) assert.ok(contents.includes(file), file)
  },
  drill: () => passes('drill', '--short', 'sandbox'),
  crash: () => passes('crash', '--every', '997', 'errors'),
  bench() {
    const out = join(scratch, 'bench.json')
    assert.match(dev('bench', '--smoke', '--baseline', 'build/dev', '--out', out), /against the baseline/)
    const { figures, table } = JSON.parse(readFileSync(out, 'utf8'))
    for (const [name, value] of Object.entries(figures)) assert.ok(value > 0, name)
    assert.match(table[0].measure, /^whole visits/)
    assert.equal(table[0].ratio, figures.visits_of_baseline)
    assert.match(dev('bench', 'delivery', '--backlog', '20'), /(\d+) of \1 confirmations arrived/)
    assert.match(dev('bench', 'disruption', '--smoke'), /^3 buyers notified in [\d.]+ s/m)
    assert.ok(JSON.parse(dev('bench', 'seats', '--rounds', '1', '--json')).best_fit_of_bound > 0)
  },
  sim: () => passes('sim', '--seeds', '1..2'),
  'sim-money': () => assert.match(dev('sim-money', '--payments', '100'), /^0 did not end as they must/m),
  'sim-agency': () => passes('sim-agency', '--seeds', '1..1'),
  walk: () => passes('walk', '--seed', '1', '--steps', '50'),
  mutants: () => assert.match(dev('mutants', '--no-table', 'account_never_leaves'), /^found by seed/m),
  // Its build needs minutes, so only the full run has it.
  fuzz: () => assert.match(dev('test', '--list', 'tools/libfuzzer'), /^full +dev +tools\/libfuzzer$/m),
}

const slow = ['bench', 'cluster', 'mutants']

await runCases({
  'every command has a smoke test'() {
    const listed = new Set([...dev('help').matchAll(/^ {2}([a-z-]+) /gm)].map((match) => match[1]))
    assert.deepEqual([...listed].sort(), Object.keys(commands).sort())
  },
  ...Object.fromEntries(Object.entries(commands).filter(([name]) => slow.includes(name) === process.argv.includes('--slow'))),
})
