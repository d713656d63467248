// A minimal runner for the tests of the developer tools.

/** Runs the named functions in turn and closes with "N passed, M failed". */
export async function runCases(cases) {
  let failed = 0
  for (const [name, run] of Object.entries(cases)) {
    const started = performance.now()
    try {
      await run()
      console.log(`ok     ${name} (${Math.round((performance.now() - started) / 1000)} s)`)
    } catch (error) {
      ++failed
      console.log(`FAILED ${name}\n${error.stack}`)
    }
  }
  console.log(`${Object.keys(cases).length - failed} passed, ${failed} failed`)
  process.exitCode = failed === 0 ? 0 : 1
}
