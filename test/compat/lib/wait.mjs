// Polling with a deadline that is generous enough for a loaded machine.
import { setTimeout as sleep } from 'node:timers/promises'

export const timeout = 120_000

// Resolves to the first truthy result of `probe`.
export async function waitFor(what, probe) {
  const deadline = performance.now() + timeout
  for (;;) {
    const result = await probe()
    if (result) return result
    if (performance.now() > deadline) throw new Error(`timed out waiting for ${what}`)
    await sleep(50)
  }
}
