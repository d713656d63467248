// The record of a slow check: for each unit that passed, a digest of the files and settings that it passed with.
// An entry excuses only exactly those inputs, and every run checks a sample of the excused units again.
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { cpus } from 'node:os'
import { join } from 'node:path'

/**
 * `inputs` are files, from the root. `check` gives the findings, if there are any.
 * @typedef {{ name: string, inputs: string[], settings: string[], check: () => Promise<string | undefined> }} Unit
 */

/** @param {string | Buffer} data @returns {string} */
const hash = (data) => createHash('sha256').update(data).digest('hex').slice(0, 32)

/** @param {string} root @param {Unit} unit @returns {string} */
const digestOf = (root, { inputs, settings }) =>
  hash([...settings, ...inputs.map((file) => `${file} ${hash(readFileSync(join(root, file)))}`).sort()].join('\n'))

/**
 * Checks the units that the record in `file` does not excuse, and `sample` others, which `seed` picks. The record is
 * saved after each unit, so an interrupted run keeps its work.
 * @param {Unit[]} units
 * @param {{ root: string, file: string, sample: number, seed: string, report: (findings: string) => void }} options
 * @returns {Promise<{ changed: number, sampled: number, isClean: boolean }>}
 */
export async function checkUnits(units, { root, file, sample, seed, report }) {
  const path = join(root, file)
  const recorded = new Set(existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [])
  const entryOf = (unit) => `${unit.name} ${digestOf(root, unit)}`
  const passed = new Map(units.map((unit) => [unit, entryOf(unit)]).filter(([, entry]) => recorded.has(entry)))
  const changed = units.filter((unit) => !passed.has(unit))
  const sampled = [...passed.keys()].sort((a, b) => hash(seed + a.name).localeCompare(hash(seed + b.name))).slice(0, sample)

  const queue = [...changed, ...sampled]
  await Promise.all(cpus().map(async () => {
    for (let unit = queue.shift(); unit; unit = queue.shift()) {
      const entry = entryOf(unit) // before the check, in case a file changes meanwhile
      const findings = await unit.check()
      if (findings) {
        passed.delete(unit)
        report(findings)
      } else {
        passed.set(unit, entry)
      }
      writeFileSync(path, ['# Written by ./dev lint.', ...[...passed.values()].sort(), ''].join('\n'))
    }
  }))
  return { changed: changed.length, sampled: sampled.length, isClean: units.length > 0 && passed.size === units.length }
}
