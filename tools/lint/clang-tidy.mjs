// clang-tidy over chosen files. Nearly all of its time goes into library headers, so the files of one
// build target are read as one unit.
import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { dirname, join, relative } from 'node:path'
import { root } from '../test/suites.mjs'
import { folder } from './sources.mjs'
import { TidyCache } from './tidy-cache.mjs'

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

/** @param {string[]} files @param {Map<string, import('./sources.mjs').Compilation>} compiled @returns {Promise<boolean>} whether they are clean */
export async function runClangTidy(files, compiled) {
  const units = new Map()
  for (const file of files) {
    const { target, flags } = flagsOf(file, compiled)
    units.set(target, { target, flags, files: [...(units.get(target)?.files ?? []), file] })
  }

  mkdirSync(join(folder, 'tidy'), { recursive: true })
  const queue = [...units.values()].sort((a, b) => b.files.length - a.files.length)
  const [version] = execFileSync('clang-tidy-22', ['--version'], { encoding: 'utf8' }).match(/version \S+/)
  const cache = new TidyCache({ root, version, checked: files, settings: ['.clang-tidy', 'tools/lint/clang-tidy.mjs'] })
  let isClean = true
  async function work() {
    for (let unit = queue.shift(); unit; unit = queue.shift()) {
      const path = join(folder, 'tidy', `${unit.target}.cc`)
      writeFileSync(path, unit.files.map((file) => `#include "${join(root, file)}"\n`).join(''))
      const key = await cache.keyOf(path, unit.flags)
      if (cache.hasPassed(unit.target, key)) continue
      const words = ['--quiet', `--config-file=${join(root, '.clang-tidy')}`, path, '--', ...unit.flags]
      const { error, output } = await new Promise((resolve) => {
        execFile('clang-tidy-22', words, { maxBuffer: 1 << 28 }, (failure, out) => resolve({ error: failure, output: out }))
      })
      const findings = findingsIn(output, files)
      if (findings.length > 0 || error) {
        isClean = false
        console.log(findings.join('') || error.message)
      } else {
        cache.recordPass(unit.target, key)
      }
    }
  }
  await Promise.all(cpus().map(work))
  return isClean
}
