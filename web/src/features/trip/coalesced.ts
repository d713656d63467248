// Wraps a task so that its runs never overlap. Calls during a run lead to one more run after it.
export function coalesced(task: () => Promise<void>): () => Promise<void> {
  let running: Promise<void> | undefined
  let isWanted = false

  async function run(): Promise<void> {
    try {
      while (isWanted) {
        isWanted = false
        await task()
      }
    } finally {
      running = undefined
    }
  }

  return () => {
    isWanted = true
    return (running ??= run())
  }
}
