// clang-tidy over chosen files. Nearly all of its time goes into library headers, so the files of one
// build target are read as one unit.
import { execFile } from 'node:child_process'
import { readFileSync, realpathSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { root } from '../test/suites.mjs'
import { writeUnit } from './sources.mjs'

const program = 'clang-tidy-22'

/** A header is compiled like a source that includes it, or else like one beside it. */
function flagsOf(file, compiled) {
  if (compiled.has(file)) return compiled.get(file)
  const including = [...compiled.keys()].filter((source) => readFileSync(join(root, source), 'utf8').includes(`${file.replace(/^src\//, '')}"`))
  const source = including.find((each) => dirname(each) === dirname(file)) ?? including[0] ??
    [...compiled.keys()].find((each) => dirname(each) === dirname(file))
  if (!source) throw new Error(`${file} is in no build target`)
  return compiled.get(source)
}

/** Findings in other files are left out. clang-tidy's own filters do not follow the links of the include roots. */
function findingsIn(output, files) {
  return output.split(/^(?=\S+:\d+:\d+: (?:warning|error|fatal error): )/m).filter((finding) => {
    const path = finding.match(/^(\S+):\d+:\d+: /)?.[1]
    return path && (finding.includes('[clang-diagnostic-error]') || files.includes(relative(realpathSync(root), realpathSync(path))))
  })
}

/**
 * @param {string[]} files @param {Map<string, import('./sources.mjs').Compilation>} compiled
 * @returns {import('./selection.mjs').Unit[]} the largest first
 */
export function clangTidyUnits(files, compiled) {
  const targets = new Map()
  for (const file of files) {
    const { target, flags } = flagsOf(file, compiled)
    targets.set(target, { target, flags, own: [...(targets.get(target)?.own ?? []), file] })
  }
  return [...targets.values()].sort((a, b) => b.own.length - a.own.length).map(({ target, flags, own }) => ({
    name: target,
    files: own,
    check: () => new Promise((resolve) => {
      const words = ['--quiet', `--config-file=${join(root, '.clang-tidy')}`, writeUnit(`tidy/${target}`, own), '--', ...flags]
      execFile(program, words, { maxBuffer: 1 << 28 }, (error, output) => resolve(findingsIn(output, files).join('') || error?.message))
    }),
  }))
}
