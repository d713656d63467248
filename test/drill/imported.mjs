// Imports of generated files by the real program, each into a data folder of its own.
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { run } from './server.mjs'
import { encoded, written } from './table-writer.mjs'
import { zip } from './zip-writer.mjs'

// `dialectOf` gives the dialect for a file's name. The result is a list of [name, content].
export const filesIn = (files, dialectOf) => Object.entries(files).flatMap(([name, content]) => written(name, content, dialectOf(name)))

export function saveFiles(parent, entries) {
  const folder = join(mkdtempSync(join(parent, 'case-')), 'feed')
  mkdirSync(folder)
  for (const [name, content] of entries) writeFileSync(join(folder, name), content)
  return folder
}

// As Chinese Windows packs a folder: its name is in GBK.
export function saveZip(parent, entries) {
  const archive = zip(entries.map(([name, content]) => [encoded(`时刻表/${name}`, 'gb18030'), content]))
  return `${saveFiles(parent, [['feed.zip', archive]])}/feed.zip`
}

// `catalog` is a hash of the stored timetable and fares; it is undefined when the import fails.
export function importFrom(format, source, ...options) {
  const data = `${source}-data`
  const done = run('import', format, source, '--data', data, '--json', ...options)
  const report = done.out ? JSON.parse(done.out) : {}
  if (done.code !== 0) return { ...done, data, report }
  const hash = createHash('sha256')
  for (const name of ['timetable.bin', 'tariff.bin']) hash.update(readFileSync(join(data, 'catalogue', '1', name)))
  return { ...done, data, report, catalog: hash.digest('hex') }
}

// Whether the import has every service and stop of a generated timetable.
export function isComplete({ report }, { services }) {
  return report.rejected === 0 && report.runs === services.length && report.stop_times === services.flatMap((s) => s.stops).length
}
