// The files of one frozen release.
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'

// A longer text is stored as FILE.gz.
const plainLengthMax = 64_000

export class Release {
  constructor(folder) {
    this.folder = folder
    this.name = basename(folder)
  }

  path(file) {
    return join(this.folder, file)
  }

  has(file) {
    return existsSync(this.path(file)) || existsSync(this.path(`${file}.gz`))
  }

  #read(file) {
    const path = this.path(file)
    return String(existsSync(`${path}.gz`) ? gunzipSync(readFileSync(`${path}.gz`)) : readFileSync(path))
  }

  #write(file, text) {
    if (text.length > plainLengthMax) writeFileSync(this.path(`${file}.gz`), gzipSync(text, { level: 9 }))
    else writeFileSync(this.path(file), text)
  }

  pack(name, source) {
    execFileSync('tar', ['-czf', join(this.folder, `${name}.tar.gz`), '--sort=name', '--owner=0', '--group=0', '--numeric-owner', '--warning=no-file-ignored', '-C', source, '.'])
  }

  // Returns a new folder inside `scratch`.
  unpack(name, scratch) {
    const target = mkdtempSync(join(scratch, `${name}-`))
    execFileSync('tar', ['-xzmf', join(this.folder, `${name}.tar.gz`), '--no-same-owner', '-C', target], { stdio: 'pipe' })
    return target
  }

  readJson(name) {
    return JSON.parse(this.#read(`${name}.json`))
  }

  writeJson(name, value) {
    this.#write(`${name}.json`, `${JSON.stringify(value, null, 1)}\n`)
  }

  readList(name) {
    return this.#read(`${name}.txt`).split('\n').filter(Boolean)
  }

  writeList(name, lines) {
    this.#write(`${name}.txt`, `${[...new Set(lines)].sort().join('\n')}\n`)
  }
}
