// The files that have changed since a commit, and the C++ files that include them.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

export class Changes {
  /** @type {Set<string> | undefined} */
  #changed
  /** @type {Map<string, string[]>} */
  #includes = new Map()

  /** Without a commit, or if the history lacks it, every file counts as changed. @param {string} root @param {string} [commit] */
  constructor(root, commit) {
    this.root = root
    const git = (...words) => spawnSync('git', words, { cwd: root, encoding: 'utf8', maxBuffer: 1 << 26 })
    const diff = commit && git('diff', '-z', '--name-only', '--no-renames', commit, '--')
    if (diff?.status === 0) this.#changed = new Set((diff.stdout + git('ls-files', '-z', '--others', '--exclude-standard').stdout).split('\0'))
  }

  /** @param {string} file from the root @returns {boolean} */
  has(file) {
    return this.#changed?.has(file) ?? true
  }

  /** @param {string} file @returns {string[]} the changed ones among it and all that it includes */
  affecting(file) {
    const reached = new Set([file])
    for (const each of reached) this.#includedBy(each).forEach((included) => reached.add(included))
    return [...reached].filter((each) => this.has(each))
  }

  /** A generated header stands for its .proto or contract file. @param {string} file @returns {string[]} */
  #includedBy(file) {
    if (!this.#includes.has(file)) {
      const names = [...readFileSync(join(this.root, file), 'utf8').matchAll(/^(?:#include|import|\/\/ Source:) ["<](.+)[">]/gm)]
        .map(([, name]) => name.replace(/\.pb\.h$/, '.proto'))
      const paths = names.flatMap((name) => [dirname(file), 'src', 'proto', 'build/include/contract', '.'].map((place) => join(place, name)))
      this.#includes.set(file, paths.filter((path) => /\.\w+$/.test(path) && existsSync(join(this.root, path))))
    }
    return this.#includes.get(file)
  }
}
