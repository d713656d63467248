// Waiting for a condition, with a deadline.
import { setTimeout as sleep } from 'node:timers/promises'

/** Polls until `probe` returns something truthy, and returns that. A probe that throws counts as false. */
export async function until(what, probe, { seconds = 120, every = 100 } = {}) {
  const deadline = performance.now() + seconds * 1000
  for (let lastError; ; await sleep(every)) {
    try {
      const found = await probe()
      if (found) return found
    } catch (error) {
      lastError = error
    }
    if (performance.now() > deadline) throw new Error(`waited ${seconds} s for ${what}${lastError ? `: ${lastError.message}` : ''}`)
  }
}

/** The status of a GET on a loopback port, or 0 without a response. */
export async function statusOf(port, path) {
  try {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { signal: AbortSignal.timeout(2000) })
    await response.arrayBuffer()
    return response.status
  } catch {
    return 0
  }
}
