// The check that gcc, which builds the packages, accepts what clang has compiled for the tests.
import { execFile } from 'node:child_process'
import { codeFlags, writeUnit } from './sources.mjs'

const compiler = 'g++-12'

/**
 * It generates code, because some of gcc's errors come after parsing: a missing return, or a crash of its own.
 * -Og is the quickest level at which _FORTIFY_SOURCE has effect.
 * @param {string} unit @param {string[]} flags @returns {Promise<string | undefined>} the errors, if it fails
 */
export const gccErrors = (unit, flags) => new Promise((resolve) => {
  execFile(compiler, [...flags, '-Og', '-S', '-o', '/dev/null', unit], { maxBuffer: 1 << 26 }, (error) => resolve(error?.message))
})

/**
 * A unit for each batch of the build. Unit tests are not compiled again for a change in src/ alone: that would double the
 * time, and the package does not have them.
 * @param {Map<string, import('./sources.mjs').Compilation>} compiled @param {import('./includes.mjs').IncludeGraph} graph
 * @returns {import('./record.mjs').Unit[]}
 */
export function gccUnits(compiled, graph) {
  const batches = new Map()
  for (const [source, compilation] of compiled) {
    if (/^(src|test|sim|bench)\/.*\.cc$/.test(source)) batches.set(compilation, [...(batches.get(compilation) ?? []), source])
  }
  return [...batches].map(([{ target, batch, flags, warnings }, files]) => {
    const name = batch.startsWith(target) ? batch : `${target}_${batch}`
    return {
      name,
      inputs: ['tools/lint/gcc.mjs', ...graph.reachedFrom(files).filter((file) => !(target.endsWith('_test') && file.startsWith('src/')))],
      settings: [compiler, ...codeFlags(flags), ...warnings],
      check: () => gccErrors(writeUnit(`gcc/${name}`, files), [...flags, ...warnings]),
    }
  })
}
