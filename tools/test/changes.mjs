// Record of the programs and files with which each suite last passed, for `./dev test --changed`.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'

// C++ and the web application count through the programs built from them, and the manual only for
// suites that name it as an input. Any other file may be read by any suite.
const readByFew = /\.(cc|h)$|^(web|docs)\/|^[^/]+\.md$/

export class PassRecord {
  #digests = new Map()

  constructor(root, buildFolder) {
    this.root = root
    this.path = join(buildFolder, 'passed.json')
    this.passed = existsSync(this.path) ? JSON.parse(readFileSync(this.path, 'utf8')) : {}
    const listing = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root })
    this.files = String(listing).split('\0').filter(Boolean).sort()
  }

  #digestOf(file) {
    if (!this.#digests.has(file)) {
      const path = resolve(this.root, file)
      const bytes = statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path) : 'missing'
      this.#digests.set(file, createHash('sha256').update(bytes).digest('hex'))
    }
    return this.#digests.get(file)
  }

  /** Files are read once, so a change made while the suites run still counts as a change next time. */
  #fingerprint({ programs, inputs }) {
    const isInput = (file) => inputs.some((folder) => folder === '.' || file.startsWith(`${folder}/`))
    const hash = createHash('sha256')
    for (const file of [...programs, ...this.files.filter((each) => !readByFew.test(each) || isInput(each))]) {
      hash.update(`${file} ${this.#digestOf(file)}\n`)
    }
    return hash.digest('hex')
  }

  hasChanged(suite) {
    return this.passed[suite.name] !== this.#fingerprint(suite)
  }

  record(suite, hasPassed) {
    this.passed[suite.name] = hasPassed ? this.#fingerprint(suite) : undefined
    writeFileSync(this.path, JSON.stringify(this.passed))
  }
}
