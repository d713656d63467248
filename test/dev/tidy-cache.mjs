// Tests that clang-tidy's cache forgets a pass when anything that could cause a finding changes.
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { TidyCache } from '../../tools/lint/tidy-cache.mjs'
import { runCases } from './cases.mjs'

const scratch = mkdtempSync(join(tmpdir(), 'chepiao-tidy-cache-'))
process.on('exit', () => rmSync(scratch, { recursive: true }))
const original = { 'a.cc': '#include <a.h>\n', 'include/a.h': 'int a;  // NOLINT\n', rules: 'Checks: bugprone-*\n' }

// Each call makes a checkout of its own, and all share one cache.
async function checkout({ files = {}, flags = [], version = '19', checked = ['a.cc'] } = {}) {
  const root = mkdtempSync(join(scratch, 'checkout-'))
  mkdirSync(join(root, 'include'))
  const unit = { 'unit.cc': `#include "${root}/a.cc"\n` }
  for (const [name, text] of Object.entries({ ...original, ...unit, ...files })) writeFileSync(join(root, name), text)
  const cache = new TidyCache({ root, version, checked, settings: ['rules'], folder: join(scratch, 'cache') })
  const key = await cache.keyOf(join(root, 'unit.cc'), [`-I${root}/include`, ...flags])
  return { hasPassed: () => cache.hasPassed('unit', key), recordPass: () => cache.recordPass('unit', key) }
}

const changes = {
  'a source': { files: { 'a.cc': '#include <a.h>\nint b;\n' } },
  'a comment in a header': { files: { 'include/a.h': 'int a;\n' } },
  'the rules': { files: { rules: 'Checks: "*"\n' } },
  'a flag': { flags: ['-DNDEBUG'] },
  'the version': { version: '20' },
  'the files that count': { checked: ['a.cc', 'include/a.h'] },
}

await runCases({
  async 'the same inputs have passed, in any checkout'() {
    const first = await checkout()
    assert.equal(first.hasPassed(), false)
    first.recordPass()
    assert.equal((await checkout()).hasPassed(), true)
  },
  async 'a change of any input is checked again'() {
    for (const [name, change] of Object.entries(changes)) assert.equal((await checkout(change)).hasPassed(), false, name)
  },
  async 'a unit with a missing header never counts as passed'() {
    const broken = await checkout({ files: { 'a.cc': '#include "gone.h"\n' } })
    broken.recordPass()
    assert.equal(broken.hasPassed(), false)
  },
})
