// The counter's type-ahead queue. Keys that are typed while a step waits for the server go to the next step, in order.
// If the step fails or a key cannot be applied, the rest are dropped, and DroppedKeysDialog stops the clerk.
import { nextTick, onScopeDispose, ref, shallowRef, watch } from 'vue'
import { captureKeys, composingIn } from './keyCapture'
import { replayKey } from './keyReplay'

export const hasDroppedKeys = ref(false)

const keys: string[] = []
let waits = 0
let isReplaying = false
// The answer to a request has to be seen before Enter acts on it.
let stopsAtEnter = false

const topDialog = (): Element | undefined => [...document.querySelectorAll('dialog[open]')].at(-1)

function dropKeys(): void {
  // Pressing these again is impatience, and carries no choice that could be lost.
  if (composingIn.value || keys.some((key) => key !== 'Enter' && key !== 'Escape')) hasDroppedKeys.value = true
  keys.length = 0
  composingIn.value = undefined
}

// Runs in microtasks only, so that no new key can overtake the queue.
async function replay(): Promise<void> {
  if (isReplaying) return
  isReplaying = true
  while (keys.length) {
    await nextTick() // the last key's effect is rendered
    await nextTick() // and the focus has followed it
    const [key] = keys
    if (waits || key === undefined) break
    if ((key === 'Enter' && stopsAtEnter) || !replayKey(key)) dropKeys()
    else keys.shift()
  }
  if (!waits) stopsAtEnter = false
  isReplaying = false
}

type EndWait = (hasSucceeded: boolean) => void

// With `cancel`, Esc or a click takes the keys back and calls it.
function beginWait(cancel?: () => void): EndWait {
  const listeners = new AbortController()
  const [dialog, path] = [topDialog(), location.pathname]
  const isInPlace = (): boolean => topDialog() === dialog && location.pathname === path
  function giveUp(): void {
    keys.length = 0
    composingIn.value = undefined
    cancel?.()
  }
  ++waits
  captureKeys(isInPlace, (key) => (cancel && key === 'Escape' ? giveUp() : keys.push(key)), listeners.signal)
  if (cancel) window.addEventListener('pointerdown', giveUp, { capture: true, signal: listeners.signal })

  return (hasSucceeded) => {
    if (listeners.signal.aborted) return
    listeners.abort()
    --waits
    if (!hasSucceeded || !isInPlace() || composingIn.value) dropKeys()
    void replay()
  }
}

// Queues keys while a request is pending. They outlive the component, which a success may replace.
export function useRequestWait(isPending: () => boolean, hasSucceeded: () => boolean): void {
  watch(isPending, (now, _, onCleanup) => {
    if (!now) return
    stopsAtEnter = true
    const end = beginWait()
    onCleanup(() => end(hasSucceeded()))
  }, { flush: 'sync', immediate: true })
}

// Moves the focus to the next step, and tells whether there is one.
type Proceed = () => boolean | Promise<boolean>

// Returns a function that queues keys until what is loading has been rendered, and then proceeds.
export function useLoadWait(isLoading: () => boolean): (proceed: Proceed) => void {
  const wait = shallowRef<{ proceed: Proceed; end: EndWait }>()

  function cancel(): void {
    wait.value?.end(false)
    wait.value = undefined
  }

  // Moving the focus would cut a composition short.
  watch(() => !isLoading() && !composingIn.value && wait.value, async (ready) => {
    if (!ready) return
    wait.value = undefined
    let hasProceeded = false
    try {
      hasProceeded = await ready.proceed()
    } finally {
      ready.end(hasProceeded)
    }
  }, { flush: 'post' })
  onScopeDispose(cancel)
  return (proceed) => void (wait.value ??= { proceed, end: beginWait(cancel) })
}
