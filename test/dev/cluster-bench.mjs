// Smoke test of `./dev bench --cluster`. It starts five database servers, so only the full run has it.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { root } from '../../tools/test/suites.mjs'
import { runCases } from './cases.mjs'

const preset = basename(dirname(process.env.CHEPIAO ?? 'build/dev/chepiao'))
const scratch = mkdtempSync(join(tmpdir(), 'chepiao-cluster-bench-'))
process.on('exit', () => rmSync(scratch, { recursive: true }))

await runCases({
  'every row has a figure'() {
    const out = join(scratch, 'bench.json')
    const table = execFileSync('./dev', ['bench', '--smoke', '--cluster', '--out', out], { cwd: root, env: { ...process.env, CHEPIAO_PRESET: preset }, encoding: 'utf8' })
    assert.match(table, /against the embedded mode/)
    // So short a run may end before the next tick of a CPU counter, or the next page of a table.
    for (const { measure, ours, unit } of JSON.parse(readFileSync(out, 'utf8')).table) assert.ok(Number.isFinite(ours) && (ours > 0 || unit !== '/s'), measure)
  },
})
