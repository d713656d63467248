// The process that cleans up after a stack. It acts when its pipe closes, so also when the stack's owner is killed.
// Usage: reaper.mjs FOLDER, with one JSON message per line on descriptor 3.
import { readdirSync, rmSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { killPostgres, signal } from './postgres-processes.mjs'

const folder = process.argv[2]
const groups = new Set()
const databases = new Set()
let keepsLogs = false

for await (const line of createInterface({ input: new Socket({ fd: 3, allowHalfOpen: true }) })) {
  const message = JSON.parse(line)
  if (message.started) groups.add(message.started)
  if (message.ended) groups.delete(message.ended)
  if (message.postgres) databases.add(message.postgres)
  keepsLogs ||= message.keepLogs
}

for (const pid of groups) signal(-pid, 'SIGKILL')
databases.forEach(killPostgres)
// Patroni may have been just about to start a server.
await sleep(500)
databases.forEach(killPostgres)

const doomed = keepsLogs ? readdirSync(folder).filter((name) => name !== 'logs').map((name) => join(folder, name)) : [folder]
for (const path of doomed) rmSync(path, { recursive: true, force: true, maxRetries: 5 })
process.exit(0)
