// The files of one frozen release.
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

export class Release {
  constructor(folder) {
    this.folder = folder
    this.name = basename(folder)
  }

  path(file) {
    return join(this.folder, file)
  }

  has(file) {
    return existsSync(this.path(file))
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
    return JSON.parse(readFileSync(join(this.folder, `${name}.json`), 'utf8'))
  }

  writeJson(name, value) {
    writeFileSync(join(this.folder, `${name}.json`), `${JSON.stringify(value, null, 1)}\n`)
  }

  readList(name) {
    return readFileSync(join(this.folder, `${name}.txt`), 'utf8').split('\n').filter(Boolean)
  }

  writeList(name, lines) {
    writeFileSync(join(this.folder, `${name}.txt`), `${[...new Set(lines)].sort().join('\n')}\n`)
  }
}
