// SQL scripts through the sqlite3 shell. Opening a database checkpoints its WAL: use it on copies only.
import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'

export function query(file, sql) {
  return execFileSync('sqlite3', ['-batch', '-bail', '-init', '/dev/null', file, sql], { encoding: 'utf8', stdio: 'pipe' }).split('\n').filter(Boolean)
}

// "FILE TABLE ROWS" for every table of every database below `folder`.
export function countRows(folder, prefix) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (entry.isDirectory()) return countRows(path, `${prefix}/${entry.name}`)
    if (!entry.name.endsWith('.db')) return []
    const tables = query(path, "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'")
    return tables.map((table) => `${prefix}/${entry.name} ${table} ${query(path, `SELECT count(*) FROM "${table}"`)}`)
  })
}
