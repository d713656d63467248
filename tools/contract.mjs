// Generates the server's C++ and openapi/chepiao.json from the API contract (openapi/README.md).
// --cpp writes only the C++, as the build does. --check only says whether openapi/chepiao.json is stale.
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { cppFiles } from './contract/cpp.mjs'
import { openApiText } from './contract/openapi.mjs'
import { readContract } from './contract/source.mjs'

const root = fileURLToPath(new URL('..', import.meta.url))
const published = join(root, 'openapi/chepiao.json')
const headers = join(root, 'build/include/contract/contract')

/** @param {string} file @param {string} text @returns {boolean} */
const holds = (file, text) => existsSync(file) && readFileSync(file, 'utf8') === text

/** Leaves unchanged files alone, so that their users are not compiled again. @param {Map<string, string>} files */
function writeCpp(files) {
  mkdirSync(join(headers, 'schemas'), { recursive: true })
  const present = [...readdirSync(headers), ...readdirSync(join(headers, 'schemas')).map((name) => `schemas/${name}`)]
  for (const name of present) if (name !== 'schemas' && !files.has(name)) rmSync(join(headers, name), { force: true })
  for (const [name, code] of files) {
    const text = `// Generated from openapi/ by tools/contract.mjs.\n${code}`
    if (!holds(join(headers, name), text)) writeFileSync(join(headers, name), text)
  }
}

try {
  const { values: options } = parseArgs({ options: { cpp: { type: 'boolean' }, check: { type: 'boolean' } } })
  const contract = readContract(join(root, 'openapi'))
  const document = openApiText(contract)
  if (!options.check) writeCpp(cppFiles(contract))
  if (!options.cpp && !holds(published, document)) {
    if (options.check) throw new Error('openapi/chepiao.json is stale: run ./dev generate')
    writeFileSync(published, document)
  }
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
}
