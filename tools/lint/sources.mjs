// The C++ sources as a preset compiles them.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { build, buildFolder, root } from '../test/suites.mjs'

/** Writes a source that includes the files. @param {string} name @param {string[]} files @returns {string} its path */
export function writeUnit(name, files) {
  const path = join(buildFolder('dev'), `${name}.cc`)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, files.map((file) => `#include "${join(root, file)}"\n`).join(''))
  return path
}

/**
 * `flags` leave out the precompiled header, so that a missing include shows.
 * @typedef {{ target: string, batch: string, flags: string[], warnings: string[] }} Compilation
 */

/** @param {string} preset @returns {Map<string, Compilation>} how each source is compiled, by its path from the root */
export function compilations(preset) {
  const place = buildFolder(preset)
  // CMake's target for the generated headers, without the library that is compiled from them.
  if (!build(preset, [join(place, 'cmake_object_order_depends_target_proto')])) throw new Error(`the preset ${preset} cannot be prepared`)
  const found = new Map()
  for (const { file, command } of JSON.parse(readFileSync(join(place, 'compile_commands.json'), 'utf8'))) {
    const target = command.match(/ -o \S*CMakeFiles\/(\w+)\.dir\//)[1]
    const words = (pattern) => [...command.matchAll(pattern)].flatMap((match) => match[1].replaceAll('\\"', '"').split(' '))
    const compilation = { target, batch: basename(file, '.cc'), flags: words(/ (-[ID]\S+|-isystem \S+|-std=\S+)/g), warnings: words(/ (-W\S+)/g) }
    const sources = file.includes('/unity/')
      ? [...readFileSync(file, 'utf8').matchAll(/"[./]*(.+)"/g)].map((match) => match[1])
      : [relative(root, file)]
    for (const source of sources) found.set(source, compilation)
  }
  return found
}
