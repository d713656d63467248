import type { RouterScrollBehavior } from 'vue-router'

const longestWaitMs = 5000

const isLoading = (): boolean => document.querySelector('main :is([data-state=loading], [aria-busy=true])') !== null

// The router's scroll behaviour. It holds a saved position while the content arrives, as after a reload.
export const restoreScroll: RouterScrollBehavior = async (to, from, saved) => {
  if (!saved) return to.path !== from.path && { top: 0 }
  const isTooShort = (): boolean => document.documentElement.scrollHeight - window.innerHeight < Math.floor(saved.top)
  const address = location.href
  const deadline = performance.now() + longestWaitMs
  const waiting = new AbortController()
  for (const type of ['wheel', 'pointerdown', 'keydown']) window.addEventListener(type, () => waiting.abort(), { signal: waiting.signal })
  const hasMovedOn = (): boolean => waiting.signal.aborted || location.href !== address
  try {
    do {
      window.scrollTo({ ...saved, behavior: 'instant' })
      if (!isLoading() && !isTooShort()) break
      await new Promise(requestAnimationFrame)
    } while (!hasMovedOn() && performance.now() < deadline)
  } finally {
    waiting.abort()
  }
  return false
}
