// Property test: a random timetable imports to the same catalog in whatever dialect each of its files is written.
// CHEPIAO_SEED=N runs one seed.
import { filesIn, importFrom, isComplete, saveFiles, saveZip } from './imported.mjs'
import { gtfsFiles, nativeFiles, Random, randomTimetable } from './random-timetable.mjs'
import { newFolder, removeFolder } from './server.mjs'
import { choices, clean, fits } from './table-writer.mjs'

export const title = 'dialects: a random timetable in a random dialect gives the same catalog'

function randomDialect(random, script) {
  for (;;) {
    const dialect = Object.fromEntries(Object.entries(choices).map(([name, values]) => [name, random.pick(values)]))
    dialect.container = random.between(0, 4) === 0 ? 'xlsx' : 'text'
    if (fits(dialect, script)) return dialect
  }
}

// What went wrong, or nothing.
function trySeed(folder, format, filesOf, seed) {
  const random = new Random(seed)
  const script = random.pick(['chinese', 'latin'])
  const timetable = randomTimetable(random, script)
  const files = filesOf(timetable)
  const expected = importFrom(format, saveFiles(folder, filesIn(files, () => clean)))
  if (!isComplete(expected, timetable)) return `seed ${seed}, clean files: ${expected.out}${expected.err}`
  const dialects = Object.fromEntries(Object.keys(files).map((name) => [name, randomDialect(random, script)]))
  const save = format === 'gtfs' ? random.pick([saveFiles, saveZip]) : saveFiles
  const actual = importFrom(format, save(folder, filesIn(files, (name) => dialects[name])))
  if (actual.catalog === expected.catalog && isComplete(actual, timetable)) return undefined
  return `seed ${seed}: ${actual.out}${actual.err}${JSON.stringify(dialects)}`
}

export async function drill(check, { short }) {
  const seeds = process.env.CHEPIAO_SEED ? [Number(process.env.CHEPIAO_SEED)] : Array.from({ length: short ? 25 : 1000 }, (_, i) => i + 1)
  for (const [format, filesOf] of [['native', nativeFiles], ['gtfs', gtfsFiles]]) {
    const failures = seeds.flatMap((seed) => {
      const folder = newFolder('dialects')
      try {
        return trySeed(folder, format, filesOf, seed) ?? []
      } finally {
        removeFolder(folder)
      }
    })
    check(`${format}: ${seeds.length} seeds`, failures.length === 0, `${failures.length} failed; ${failures[0]}`)
  }
}
