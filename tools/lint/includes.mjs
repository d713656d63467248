// The project's files that C++ sources include. System headers are left out, so the result is the same on every machine.
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

export class IncludeGraph {
  /** @type {Map<string, string[]>} */
  #includes = new Map()

  /** @param {string} root */
  constructor(root) {
    this.root = root
  }

  /** @param {string[]} files from the root @returns {string[]} these and all that they include */
  reachedFrom(files) {
    const reached = new Set(files)
    for (const each of reached) this.#includedBy(each).forEach((included) => reached.add(included))
    return [...reached]
  }

  /** A .proto file stands for its generated header. @param {string} file @returns {string[]} */
  #includedBy(file) {
    if (!this.#includes.has(file)) {
      const names = [...readFileSync(join(this.root, file), 'utf8').matchAll(/^(?:#include|import) ["<](.+)[">]/gm)]
        .map(([, name]) => name.replace(/\.pb\.h$/, '.proto'))
      const paths = names.flatMap((name) => [dirname(file), 'src', 'proto', 'build/include/contract', '.'].map((place) => join(place, name)))
      this.#includes.set(file, paths.filter((path) => /\.\w+$/.test(path) && existsSync(join(this.root, path))))
    }
    return this.#includes.get(file)
  }
}
