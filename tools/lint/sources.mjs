// The C++ sources as the `dev` preset compiles them.
import { readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { build, buildFolder, root } from '../test/suites.mjs'

export const folder = buildFolder('dev')

/**
 * `flags` leave out the precompiled header, so that a missing include shows. `warnings` leave out those
 * that are turned off for clang.
 * @typedef {{ target: string, batch: string, flags: string[], warnings: string[] }} Compilation
 */

/** @returns {Map<string, Compilation>} how each source is compiled, by its path from the root */
export function compilations() {
  if (!build('dev', [join(folder, 'proto')])) throw new Error('the generated headers cannot be built')
  const found = new Map()
  for (const { file, command } of JSON.parse(readFileSync(join(folder, 'compile_commands.json'), 'utf8'))) {
    const target = command.match(/ -o \S*CMakeFiles\/(\w+)\.dir\//)[1]
    const words = (pattern) => [...command.matchAll(pattern)].flatMap((match) => match[1].replaceAll('\\"', '"').split(' '))
    const compilation = { target, batch: basename(file, '.cc'), flags: words(/ (-[ID]\S+|-isystem \S+|-std=\S+)/g), warnings: words(/ (-W(?!no-)\S+)/g) }
    const sources = file.includes('/unity/')
      ? [...readFileSync(file, 'utf8').matchAll(/"[./]*(.+)"/g)].map((match) => match[1])
      : [relative(root, file)]
    for (const source of sources) found.set(source, compilation)
  }
  return found
}
