// Tests of the choice of C++ files for `./dev lint`, and of its check with gcc.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { Changes } from '../../tools/lint/changes.mjs'
import { gccErrors, sourcesForGcc } from '../../tools/lint/gcc.mjs'
import { runCases } from './cases.mjs'

const project = mkdtempSync(join(tmpdir(), 'chepiao-lint-'))
process.on('exit', () => rmSync(project, { recursive: true }))
const git = (...words) => execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...words], { cwd: project })
function write(file, text) {
  mkdirSync(dirname(join(project, file)), { recursive: true })
  writeFileSync(join(project, file), text)
}

const files = {
  'proto/event.proto': '',
  'src/base/ids.h': '#include <vector>\n',
  'src/sales/order.h': '#include "base/ids.h"\n',
  'src/sales/order.cc': '#include "sales/order.h"\n',
  'src/sales/codec.cc': '#include "event.pb.h"\n',
  'test/support/clock.h': '',
  'test/order_test.cc': '#include "sales/order.h"\n#include "test/support/clock.h"\n',
}
const sources = Object.keys(files).filter((file) => file.endsWith('.cc'))
const targets = (names) => new Map(names.map((name) => [name, { target: name.startsWith('test/') ? 'sales_test' : 'sales' }]))
for (const [file, text] of Object.entries(files)) write(file, text)
git('init', '--quiet')
git('add', '.')
git('commit', '--quiet', '--message', 'passed')

function compiledAfterChanging(file) {
  git('checkout', '--quiet', '.')
  write(file, `${files[file]}// changed\n`)
  return sourcesForGcc(targets(sources), new Changes(project, 'HEAD'))
}

await runCases({
  'nothing is checked again without a change'() {
    assert.deepEqual(sourcesForGcc(targets(sources), new Changes(project, 'HEAD')), [])
  },
  'everything is checked if the history lacks the commit'() {
    assert.deepEqual(sourcesForGcc(targets(sources), new Changes(project, 'f'.repeat(40))), sources)
  },
  'a change reaches the sources that include it'() {
    assert.deepEqual(compiledAfterChanging('src/base/ids.h'), ['src/sales/order.cc'])
    assert.deepEqual(compiledAfterChanging('proto/event.proto'), ['src/sales/codec.cc'])
    assert.deepEqual(compiledAfterChanging('test/support/clock.h'), ['test/order_test.cc'])
  },
  'a file that git does not know yet is checked'() {
    write('src/sales/new.cc', '')
    assert.deepEqual(sourcesForGcc(targets(['src/sales/new.cc']), new Changes(project, 'HEAD')), ['src/sales/new.cc'])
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
