// Tests of the choice of C++ files for `./dev lint`, and of its check with gcc.
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gccErrors, gccUnits } from '../../tools/lint/gcc.mjs'
import { IncludeGraph } from '../../tools/lint/includes.mjs'
import { checkUnits } from '../../tools/lint/record.mjs'
import { runCases } from './cases.mjs'

const project = mkdtempSync(join(tmpdir(), 'chepiao-lint-'))
process.on('exit', () => rmSync(project, { recursive: true }))
function write(file, text) {
  mkdirSync(dirname(join(project, file)), { recursive: true })
  writeFileSync(join(project, file), text)
}

const files = {
  'tools/lint/gcc.mjs': '',
  'proto/event.proto': '',
  'src/base/ids.h': '#include <vector>\n',
  'src/sales/order.h': '#include "base/ids.h"\n',
  'src/sales/order.cc': '#include "sales/order.h"\n',
  'src/sales/codec.cc': '#include "event.pb.h"\n',
  'test/support/clock.h': '',
  'test/order_test.cc': '#include "sales/order.h"\n#include "test/support/clock.h"\n',
}
const sources = Object.keys(files).filter((file) => file.endsWith('.cc'))
for (const [file, text] of Object.entries(files)) write(file, text)

// Runs the real units with a check that only notes their sources.
async function lint({ list = sources, flags = [], failing, sample = 0, seed = '' } = {}) {
  const compiled = new Map(list.map((name, at) => [name, { target: name.startsWith('test/') ? 'sales_test' : 'sales', batch: `${at}`, flags, warnings: [] }]))
  const checked = []
  const units = gccUnits(compiled, new IncludeGraph(project)).map((unit, at) => ({
    ...unit,
    async check() {
      checked.push(list[at])
      return list[at] === failing ? 'a finding' : undefined
    },
  }))
  const { isClean } = await checkUnits(units, { root: project, file: 'passed.txt', sample, seed, report() {} })
  return { checked, isClean }
}

async function checkedAfter(change, options) {
  await lint()
  change()
  return (await lint(options)).checked
}
const checkedAfterChanging = (file) => checkedAfter(() => write(file, `${files[file]}// changed\n`))

await runCases({
  async 'everything is checked once, in any clone'() {
    assert.deepEqual(await lint({ flags: ['-I/one'] }), { checked: sources, isClean: true })
    assert.deepEqual(await lint({ flags: ['-I/another'] }), { checked: [], isClean: true })
  },
  async 'a change reaches the sources that include it'() {
    assert.deepEqual(await checkedAfterChanging('src/base/ids.h'), ['src/sales/order.cc'])
    assert.deepEqual(await checkedAfterChanging('proto/event.proto'), ['src/sales/codec.cc'])
    assert.deepEqual(await checkedAfterChanging('test/support/clock.h'), ['test/order_test.cc'])
    assert.deepEqual(await checkedAfterChanging('tools/lint/gcc.mjs'), sources)
  },
  async 'a new file or flag is checked'() {
    assert.deepEqual(await checkedAfter(() => write('src/sales/new.cc', ''), { list: [...sources, 'src/sales/new.cc'] }), ['src/sales/new.cc'])
    assert.deepEqual((await lint({ flags: ['-DNDEBUG'] })).checked, sources)
  },
  async 'an edited record excuses nothing'() {
    const edit = () => write('passed.txt', readFileSync(join(project, 'passed.txt'), 'utf8').replace(/\w{32}/g, 'f'.repeat(32)))
    assert.deepEqual(await checkedAfter(edit), sources)
  },
  async 'a sample is always checked, and reaches every unit in time'() {
    await lint()
    const reached = []
    for (let seed = 0; seed < 20; ++seed) reached.push(...(await lint({ sample: 1, seed: `${seed}` })).checked)
    assert.equal(reached.length, 20)
    assert.deepEqual(new Set(reached), new Set(sources))
  },
  async 'a recorded unit that fails loses its entry'() {
    await lint()
    assert.equal((await lint({ sample: 3, failing: sources[1] })).isClean, false)
    assert.deepEqual(await lint({ failing: sources[1] }), { checked: [sources[1]], isClean: false })
  },
  async 'a check of no files fails'() {
    assert.equal((await lint({ list: [] })).isClean, false)
  },
  async 'gcc rejects what only clang compiles'() {
    const errorsOf = (text) => {
      write('unit.cc', text)
      return gccErrors(join(project, 'unit.cc'), ['-std=c++2b', '-Wall', '-Werror'])
    }
    assert.equal(await errorsOf('struct a { int get() const { return 1; } };'), undefined)
    assert.match(await errorsOf('struct a { int get(this a const&) { return 1; } };'), /error/)
    assert.match(await errorsOf('enum class e { one }; int f(e v) { switch (v) { case e::one: return 1; } }'), /return-type/)
  },
})
