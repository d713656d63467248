// The place of PostgreSQL's programs, which depends on the version that this Debian release has.
import { execFileSync } from 'node:child_process'

export const POSTGRES_BIN = execFileSync('pg_config', ['--bindir'], { encoding: 'utf8' }).trim()
