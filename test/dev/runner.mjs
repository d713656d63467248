// Tests of the test runner: no failure may be counted as a pass, and no change may be overlooked.
import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { costliest, judgeBudget } from '../../tools/test/budget.mjs'
import { PassRecord } from '../../tools/test/changes.mjs'
import { root } from '../../tools/test/suites.mjs'
import { countTests, excerpt, skippedTests } from '../../tools/test/tally.mjs'
import { choose, tiersByPreset } from '../../tools/test/tiers.mjs'
import { runCases } from './cases.mjs'

const project = mkdtempSync(join(tmpdir(), 'chepiao-runner-'))
process.on('exit', () => rmSync(project, { recursive: true }))
execFileSync('git', ['init', '--quiet', project])

let version = 0
function change(file) {
  mkdirSync(dirname(join(project, file)), { recursive: true })
  writeFileSync(join(project, file), String(++version))
}
writeFileSync(join(project, '.gitignore'), '/build/\n')
change('build/program')

const suite = { name: 'a', programs: [join(project, 'build/program')], inputs: ['docs'] }
const record = () => new PassRecord(project, join(project, 'build'))
function isAffectedBy(file) {
  record().record(suite, true)
  change(file)
  return record().hasChanged(suite)
}

const tiered = [{ name: 'drill/kill', tier: 'quick' }, { name: 'drill/disk', tier: 'ci' }, { name: 'drill/kafka', tier: 'extended' }, { name: 'drill/long', tier: 'full' }]
const planOf = (options, ...words) => Object.entries(tiersByPreset(options, words))
  .flatMap(([preset, tiers]) => choose(tiered, tiers, words, options).map(({ name }) => `${preset} ${name}`))

const asSuite = (script) => [join(root, 'tools/run-suite.sh'), join(project, 'build'), 'a', 'bash', '-c', script]

await runCases({
  'a suite has a session of its own, and its status is kept'() {
    const { stdout, status } = spawnSync('bash', asSuite('cat /proc/$$/stat; exit 3'), { encoding: 'utf8' })
    const [pid, , , , , session] = stdout.split(' ')
    assert.equal(session, pid)
    assert.equal(status, 3)
    assert.equal(readFileSync(join(project, 'build/log/a.status'), 'utf8'), '3\n')
  },
  'a suite does not ignore SIGINT'() {
    assert.equal(spawnSync('bash', asSuite('kill -INT $$; exit 0')).status, 130)
  },
  async 'Ctrl-C ends a suite and its children'() {
    const runner = spawn('bash', asSuite('(echo >&3; sleep 60; echo survived >&3) & wait'), { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] })
    let output = ''
    runner.stdio[3].on('data', (chunk) => (output += chunk)).once('data', () => runner.kill('SIGINT'))
    await once(runner, 'close')
    assert.equal(output, '\n')
  },
  'the last closing line counts'() {
    assert.deepEqual(countTests('1 passed, 0 failed\n7 passed, 2 failed\n', 1), { passed: 7, failed: 2, skipped: 0 })
  },
  "GoogleTest's summary counts"() {
    const output = '[==========] 6 tests ran.\n[  PASSED  ] 3 tests.\n[  SKIPPED ] 1 test, listed below:\n[  FAILED  ] 2 tests, listed below:\n'
    assert.deepEqual(countTests(output, 1), { passed: 3, failed: 2, skipped: 1 })
  },
  'a suite that dies, or counts nothing, has failed'() {
    assert.equal(countTests('5 passed, 0 failed\n', 134).failed, 1)
    assert.equal(countTests('[==========] Running 9 tests.\n', 139).failed, 1)
    assert.equal(countTests('0 passed, 0 failed\n', 0).failed, 1)
    assert.equal(countTests('', 0).failed, 1)
  },
  'a suite may skip its only test for lack of a feed, and for no other reason'() {
    const skipping = (reason) => countTests(`SKIPPED a: ${reason}\n0 passed, 0 failed, 1 skipped\n`, 0)
    assert.deepEqual(skipping('set CHEPIAO_SHARED_DATA'), { passed: 0, failed: 0, skipped: 1 })
    assert.equal(skipping('no PostgreSQL server').failed, 1)
  },
  'skipped tests are found once, with their reasons'() {
    const gtest = '[ RUN      ] a.b\na_test.cc:9: Skipped\nno java\nGoogle Test trace:\n[  SKIPPED ] a.b (0 ms)\n[  SKIPPED ] 1 test, listed below:\n[  SKIPPED ] a.b\n'
    assert.deepEqual(skippedTests(gtest), [{ test: 'a.b', reason: 'no java' }])
    assert.deepEqual(skippedTests('  SKIPPED a long run: no feed: set it\n'), [{ test: 'a long run', reason: 'no feed: set it' }])
  },
  'the tiers leave no suite out, and run none twice on one build'() {
    assert.deepEqual(planOf({}), ['dev drill/kill'])
    assert.deepEqual(planOf({ ci: true }), ['dev drill/disk'])
    assert.deepEqual(planOf({ extended: true }), ['dev drill/kafka', 'asan drill/kafka'])
    assert.deepEqual(planOf({ ci: true, extended: true }), ['dev drill/disk', 'dev drill/kafka', 'asan drill/kafka'])
    assert.deepEqual(planOf({ sanitizers: true }), ['asan drill/disk', 'tsan drill/disk'])
    assert.deepEqual(planOf({ full: true }), ['dev drill/kill', 'dev drill/disk', 'dev drill/kafka', 'asan drill/disk', 'asan drill/kafka', 'asan drill/long', 'tsan drill/disk', 'tsan drill/long', 'release drill/long'])
  },
  'a name reaches past the quick tier, but only a whole name reaches a long suite'() {
    assert.deepEqual(planOf({}, 'drill'), ['dev drill/kill', 'dev drill/disk', 'dev drill/kafka'])
    assert.deepEqual(planOf({ sanitizers: true }, 'kafka'), ['asan drill/kafka'])
    assert.deepEqual(planOf({}, 'drill/long'), ['dev drill/long'])
  },
  'the excerpt of a failed suite ends with the cause'() {
    const cause = ['a_test.cc:9: Failure', 'Value of: found', '  Actual: false', 'Expected: true', '[  FAILED  ] a.b (1 ms)']
    const summary = ['[  FAILED  ] 1 test, listed below:', '[  FAILED  ] a.b', '', ' 1 FAILED TEST']
    const shown = excerpt([...cause, ...Array(100).fill('[       OK ] a.c'), ...summary].join('\n')).split('\n')
    assert.deepEqual(shown.slice(-7, -2).map((line) => line.replace(/^ +\| /, '')), cause)
  },
  'every tier but the full one has a budget that it can break'() {
    for (const [preset, [tier]] of [{}, { ci: true }, { extended: true }, { sanitizers: true }].flatMap((options) => Object.entries(tiersByPreset(options, [])))) {
      assert.deepEqual([0.5, 60].map((minutes) => judgeBudget(`${preset} ${tier}`, minutes).isBroken), [false, true])
    }
  },
  'the costliest suite is the one with the most CPU time'() {
    const lines = costliest([{ name: 'killed', times: '' }, { name: 'waits', times: '90 1 1\n' }, { name: 'works', times: '20 9 3\n' }])
    assert.match(lines.join(), /works +12 s of CPU in 20 s.*waits.*killed/)
  },
  'a suite that failed runs again'() {
    record().record(suite, true)
    assert.equal(record().hasChanged(suite), false)
    record().record(suite, false)
    assert.equal(record().hasChanged(suite), true)
  },
  'a program, a data file and a named input affect a suite'() {
    for (const file of ['build/program', 'test/scenario/new.txt', 'docs/quickstart.md']) assert.ok(isAffectedBy(file), file)
  },
  'sources that leave its programs as they are do not'() {
    for (const file of ['src/other.cc', 'web/src/App.vue', 'README.md']) assert.ok(!isAffectedBy(file), file)
  },
})
