// The test suites of a CMake preset, as CTest knows them (cmake/suite.cmake).
import { execFileSync, spawnSync } from 'node:child_process'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('../..', import.meta.url))
export const buildFolder = (preset) => join(root, 'build', preset)

/**
 * @typedef {{ name: string, command: string[], programs: string[], inputs: string[], tier: string, unit: boolean }} Suite
 */

/** Builds programs, given by their paths. @returns {boolean} whether all were built */
export function build(preset, programs) {
  const targets = [...new Set(programs)].map((path) => relative(buildFolder(preset), path))
  return spawnSync('bash', ['tools/build.sh', preset, ...targets], { cwd: root, stdio: 'inherit' }).status === 0
}

/** @returns {Suite[]} */
export function listSuites(preset) {
  if (!build(preset, [])) throw new Error(`the preset ${preset} cannot be configured`)
  const listing = execFileSync('ctest', ['--show-only=json-v1'], { cwd: buildFolder(preset), maxBuffer: 1 << 26 })
  return JSON.parse(listing).tests.map(({ name, command, properties }) => {
    const property = (key) => properties.find((each) => each.name === key)?.value ?? []
    const labelled = (prefix) => property('LABELS').filter((label) => label.startsWith(prefix)).map((label) => label.slice(prefix.length))
    return {
      name,
      command: command.slice(4), // without tools/run-suite.sh and its arguments
      programs: property('REQUIRED_FILES'),
      inputs: labelled('input:'),
      tier: labelled('tier:')[0],
      unit: command.includes('--gtest_color=no'),
    }
  })
}

/** A suite answers to any run of the parts of its name: sales/booking, sales, booking. */
export const answersTo = (suite, word) => `/${suite.name}/`.includes(`/${word}/`)

/** Ends the process if a word names none of the suites. */
export function requireKnown(words, suites) {
  const unknown = words.filter((word) => !suites.some((suite) => answersTo(suite, word)))
  if (unknown.length > 0) {
    console.error(`no suite of this run is called ${unknown.join(' or ')}; ./dev test --list --full names all, with their tiers`)
    process.exit(2)
  }
}
