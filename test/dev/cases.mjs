// A minimal runner for the tests of the developer tools.

/**
 * Runs the named functions in turn and closes with "N passed, M failed".
 * `stopWith` is for cases that build on each other: it is called after the first failure, which ends the run.
 */
export async function runCases(cases, { stopWith } = {}) {
  let passed = 0
  let failed = 0
  for (const [name, run] of Object.entries(cases)) {
    const started = performance.now()
    try {
      await run()
      ++passed
      console.log(`ok     ${name} (${Math.round((performance.now() - started) / 1000)} s)`)
    } catch (error) {
      ++failed
      console.log(`FAILED ${name}\n${error.stack}`)
      if (!stopWith) continue
      await stopWith()
      break
    }
  }
  console.log(`${passed} passed, ${failed} failed`)
  process.exitCode = failed === 0 ? 0 : 1
}
