// The inputs with which each unit last passed clang-tidy. As with ccache, only a unit whose inputs differ is checked again.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, relative, resolve } from 'node:path'
import { promisify } from 'node:util'

/** @param {string | Buffer} data @returns {string} */
const sha256 = (data) => createHash('sha256').update(data).digest('hex')

export class TidyCache {
  /** @type {Map<string, string>} */
  #files = new Map()

  /**
   * @param {{ root: string, version: string, checked: string[], settings: string[], folder?: string }} options
   * `checked` are the files whose findings count, and `settings` the files that configure the run; both from `root`.
   */
  constructor({ root, version, checked, settings, folder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'chepiao', 'clang-tidy') }) {
    this.root = resolve(root)
    this.checked = new Set(checked)
    this.folder = folder
    this.tool = [version, ...settings.map((file) => sha256(readFileSync(join(root, file))))]
  }

  /** @param {string} path @returns {string} */
  #describe(path) {
    if (!this.#files.has(path)) {
      const name = relative(realpathSync(this.root), realpathSync(path))
      this.#files.set(path, `${name.startsWith('..') ? path : name} ${this.checked.has(name)} ${sha256(readFileSync(path))}`)
    }
    return this.#files.get(path)
  }

  /**
   * A digest of the tool, its settings, the flags, and every file that `unit` includes.
   * @param {string} unit @param {string[]} flags @returns {Promise<string | undefined>} nothing if the includes cannot be read
   */
  async keyOf(unit, flags) {
    try {
      const { stdout } = await promisify(execFile)('g++-12', ['-M', '-MT', 'unit', ...flags, unit], { maxBuffer: 1 << 26 })
      const [, , ...included] = stdout.replaceAll('\\\n', ' ').trim().split(/\s+/)
      const parts = [...this.tool, ...flags.map((flag) => flag.replaceAll(this.root, '')), ...included.map((path) => this.#describe(path))]
      return sha256(parts.join('\n'))
    } catch {
      return undefined // clang-tidy runs, and reports the cause
    }
  }

  /** @param {string} name @param {string | undefined} key @returns {boolean} */
  hasPassed(name, key) {
    const path = join(this.folder, name)
    return existsSync(path) && readFileSync(path, 'utf8') === key
  }

  /** @param {string} name @param {string | undefined} key @returns {void} */
  recordPass(name, key) {
    if (!key) return
    mkdirSync(this.folder, { recursive: true })
    writeFileSync(join(this.folder, name), key)
  }
}
