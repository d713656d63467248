// The files of the repository. Listed without git, so that an exported source tree works too.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = fileURLToPath(new URL('../../', import.meta.url))

export const read = (path) => readFileSync(join(root, path), 'utf8')

const ignored = new Set(read('.gitignore').split('\n').map((line) => line.replace(/^\/|\/$/g, '')))

function filesIn(folder) {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (ignored.has(path) || entry.name === '.git' || entry.name === 'node_modules') return []
    if (entry.isDirectory()) return filesIn(path)
    return entry.isFile() ? [path] : []
  })
}

// Relative to the root.
export const files = filesIn('').sort()

// The text of the one product source with this name that contains `marker`, whichever library it is in.
export function productSource(name, marker) {
  const found = files.filter((path) => path.startsWith('src/') && basename(path) === name).map(read)
  const matching = found.filter((text) => text.includes(marker))
  if (matching.length !== 1) {
    throw new Error(`expected one ${name} under src/ that contains "${marker}", found ${matching.length}`)
  }
  return matching[0]
}
