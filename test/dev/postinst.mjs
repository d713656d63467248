// Tests of the package's postinst script, in a folder of their own and with stand-ins for the system's tools.
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { newFolder, removeFolder, run } from '../drill/server.mjs'
import { runPostinst } from '../support/installed_package.mjs'
import { runCases } from './cases.mjs'

function settingsAfter(existing, ...oldVersion) {
  const root = newFolder('postinst')
  try {
    for (const folder of ['etc/chepiao', 'usr/share/chepiao']) mkdirSync(join(root, folder), { recursive: true })
    writeFileSync(join(root, 'usr/share/chepiao/serve.toml'), run('settings').out)
    const file = join(root, 'etc/chepiao/serve.toml')
    if (existing) writeFileSync(file, existing)
    runPostinst(root, new URL('../../deploy/postinst', import.meta.url).pathname, ...oldVersion)
    return readFileSync(file, 'utf8')
  } finally {
    removeFolder(root)
  }
}

await runCases({
  'a new installation has the sandbox off'() {
    assert.deepEqual(settingsAfter().split('\n').filter((line) => /^\w/.test(line)), ['sandbox="off"'])
  },
  'an upgrade keeps the settings'() {
    assert.equal(settingsAfter('#hold-seconds=600\n', '0.1.0'), '#hold-seconds=600\n')
  },
})
