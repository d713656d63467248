// Which units a slow check runs on: those whose files changed, and a share of the others that differs with every commit.
import { createHash } from 'node:crypto'
import { availableParallelism } from 'node:os'
import { dirname } from 'node:path'

/**
 * `files` are its own, from the root. `check` gives the findings, if there are any.
 * @typedef {{ name: string, files: string[], check: () => Promise<string | undefined> }} Unit
 */

/** A header that no unit lists is compiled with its source, or else with one beside it. @param {Unit[]} units @param {string} file */
function unitOf(units, file) {
  const having = (test) => units.find(({ files }) => files.some(test))
  const listing = having((each) => each === file)
  if (listing || !file.endsWith('.h')) return listing
  return having((each) => each === file.replace(/h$/, 'cc')) ?? having((each) => dirname(each) === dirname(file))
}

/**
 * @param {Unit[]} units
 * @param {{ changedFiles: string[], changedMax: number, others: number, seed: string }} options the files, latest change first
 * @returns {{ changed: Unit[], others: Unit[] }}
 */
export function selectUnits(units, { changedFiles, changedMax, others, seed }) {
  const changed = [...new Set(changedFiles.map((file) => unitOf(units, file)))].filter(Boolean).slice(0, changedMax)
  const rank = (unit) => createHash('sha256').update(seed + unit.name).digest('hex')
  return { changed, others: units.filter((unit) => !changed.includes(unit)).sort((a, b) => rank(a).localeCompare(rank(b))).slice(0, others) }
}

/** @param {Unit[]} units @param {(findings: string) => void} report @returns {Promise<boolean>} whether there were units, and all passed */
export async function checkUnits(units, report) {
  const queue = [...units]
  let passed = 0
  await Promise.all(Array.from({ length: availableParallelism() }, async () => {
    for (let unit = queue.shift(); unit; unit = queue.shift()) {
      const findings = await unit.check()
      if (findings) report(findings)
      else ++passed
    }
  }))
  return passed > 0 && passed === units.length
}
