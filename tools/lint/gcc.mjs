// The check that gcc, which builds the packages, accepts what clang has compiled for the tests.
import { execFile } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'
import { root } from '../test/suites.mjs'
import { folder } from './sources.mjs'

/**
 * Unit tests are not compiled again for a change in src/ alone: that would double the time, and gcc does not otherwise build them.
 * @param {Map<string, { target: string }>} compiled @param {import('./changes.mjs').Changes} changes @returns {string[]}
 */
export const sourcesForGcc = (compiled, changes) => [...compiled.keys()].filter((source) => /^(src|test|sim|bench)\/.*\.cc$/.test(source) &&
  changes.affecting(source).some((file) => !(compiled.get(source).target.endsWith('_test') && file.startsWith('src/'))))

/**
 * It generates code, because some of gcc's errors come after parsing: a missing return, or a crash of its own.
 * -Og is the quickest level at which _FORTIFY_SOURCE has effect.
 * @param {string} unit @param {string[]} flags @returns {Promise<string | undefined>} the errors, if it fails
 */
export const gccErrors = (unit, flags) => new Promise((resolve) => {
  execFile('g++-12', [...flags, '-Og', '-S', '-o', '/dev/null', unit], { maxBuffer: 1 << 26 }, (error) => resolve(error?.message))
})

/** @param {string[]} sources @param {Map<string, import('./sources.mjs').Compilation>} compiled @returns {Promise<boolean>} */
export async function runGcc(sources, compiled) {
  const batches = new Map()
  for (const source of sources) {
    const compilation = compiled.get(source)
    batches.set(compilation, [...(batches.get(compilation) ?? []), source])
  }
  mkdirSync(join(folder, 'gcc'), { recursive: true })
  const queue = [...batches]
  let isClean = true
  async function work() {
    while (queue.length > 0) {
      const [{ target, batch, flags, warnings }, files] = queue.shift()
      const unit = join(folder, 'gcc', `${target}-${batch}.cc`)
      writeFileSync(unit, files.map((file) => `#include "${join(root, file)}"\n`).join(''))
      const errors = await gccErrors(unit, [...flags, ...warnings])
      if (errors) {
        isClean = false
        console.log(errors)
      }
    }
  }
  await Promise.all(cpus().map(work))
  return isClean
}
