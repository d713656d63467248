// A backup through the API: started, downloaded part by part, and unpacked.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { until } from '../cluster/wait.mjs'

// `admin(method, path)` calls a path under /api/v1/admin/. Returns the unpacked folder.
export async function downloadNewBackup(admin, folder) {
  const idle = () => until('the backup job', () => admin('GET', 'backups').then(({ body }) => body.running === false && body))
  await idle()
  assert.equal((await admin('POST', 'backups')).status, 202)
  const { failure, backups } = await idle()
  assert.equal(failure, undefined)
  const [{ name, size }] = backups
  let archive = Buffer.alloc(0)
  while (archive.length < size) {
    const { status, bytes } = await admin('GET', `backups/${name}/archive?offset=${archive.length}`)
    assert(status === 200 && bytes.length > 0, `status ${status} at ${archive.length}`)
    // As if the connection broke off, so that parts begin anywhere in a file.
    archive = Buffer.concat([archive, bytes.subarray(0, 100_003)])
  }
  execFileSync('tar', ['-xf', '-', '-C', folder], { input: archive })
  return join(folder, name)
}
