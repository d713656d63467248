// Tests that the program and the Python client claim no release that is already frozen.
import assert from 'node:assert/strict'
import { existsSync, readdirSync } from 'node:fs'
import { read } from '../../tools/reference/repository.mjs'
import { run } from '../drill/server.mjs'
import { runCases } from './cases.mjs'

const releases = [...read('CHANGELOG.md').matchAll(/^## (\d+\.\d+\.\d+)\n\nCommit `(\w+)`/gm)].map(([, version, commit]) => ({ version, commit }))
const [reported] = run('--version').out.split(' ')
const next = reported.replace(/-dev$/, '')

await runCases({
  'the changelog names each frozen release, and no other'() {
    const compat = new URL('../compat/', import.meta.url)
    const frozen = readdirSync(compat).filter((name) => existsSync(new URL(`${name}/manifest.json`, compat)))
    assert.deepEqual(releases.map(({ commit }) => commit).sort(), frozen.sort())
  },
  'the program is a pre-release of a later version than all of them'() {
    assert.match(reported, /^\d+\.\d+\.\d+-dev$/)
    assert.deepEqual(releases.filter(({ version }) => version.localeCompare(next, 'en', { numeric: true }) >= 0), [])
  },
  "the Python client has the program's version"() {
    assert.equal(/^VERSION = "(.*)"$/m.exec(read('clients/python/src/chepiao/_version.py'))[1], `${next}.dev0`)
  },
})
