// Test tools from Maven Central that Debian does not package.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const execute = promisify(execFile)
const build = fileURLToPath(new URL('../../build', import.meta.url))

// These programs live for seconds and share the cores: a short start counts for more than throughput.
export const jvmOptions = ['-Xmx384m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData']

// Fetches the dependencies of the POM at this URL into build/ unless they are there, and returns their folder.
export async function installJars(name, pomUrl) {
  const pom = fileURLToPath(pomUrl)
  const jars = join(build, `${name}-${createHash('sha256').update(readFileSync(pom)).digest('hex').slice(0, 12)}`)
  if (existsSync(jars)) return jars
  mkdirSync(build, { recursive: true })
  // The folder gets its name last, so an interrupted or concurrent run leaves nothing half complete.
  const partial = mkdtempSync(`${jars}.partial-`)
  try {
    await execute('mvn', ['--batch-mode', '--quiet', '--strict-checksums', '--file', pom, `-Dmaven.repo.local=${join(partial, 'repository')}`,
      'org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy-dependencies', `-DoutputDirectory=${join(partial, 'jars')}`])
    renameSync(join(partial, 'jars'), jars)
  } catch (error) {
    if (!existsSync(jars)) throw new Error(`Maven could not fetch ${name}: ${error.stdout ?? ''}${error.message}`, { cause: error })
  } finally {
    rmSync(partial, { recursive: true, force: true })
  }
  return jars
}
