// Spreads the rendering of the first page over several tasks. Its code runs for the first time, and one long task freezes a slow phone.
import { shallowRef, type ShallowRef } from 'vue'
import { START_LOCATION, type Router } from 'vue-router'

let isFirstPage = false

// Not a timer: browsers slow those down in background tabs.
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = () => resolve()
    port2.postMessage(undefined)
  })
}

export function stageFirstPage(router: Router): void {
  isFirstPage = true
  router.beforeEach((_to, from) => void (isFirstPage = from === START_LOCATION))
}

// Counts from 0 to `last`, one step a task. On later pages it is `last` at once.
export function useStages(last: number): Readonly<ShallowRef<number>> {
  const stage = shallowRef(isFirstPage ? 0 : last)
  async function advance(): Promise<void> {
    for (; stage.value < last; stage.value += 1) await nextTask()
  }
  void advance()
  return stage
}
