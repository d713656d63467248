import { onScopeDispose, shallowRef, watch, type ShallowRef } from 'vue'

// What a slow phone renders in 50 ms. The first row takes that long by itself.
const rowsPerFrame = 2

const shownBefore = new WeakSet<readonly unknown[]>()

// How many of `rows` to render: the first, more after each frame, and Infinity from the last row on.
// An array that was shown before is rendered whole, since Back restores the scroll position at once.
export function useRowLimit(rows: () => readonly unknown[]): { limit: Readonly<ShallowRef<number>>; renderAll: () => void } {
  const limit = shallowRef(0)
  let frame = 0
  let timer: ReturnType<typeof setTimeout> | undefined

  function renderAll(): void {
    limit.value = Infinity
  }

  function renderMore(): void {
    limit.value += limit.value ? rowsPerFrame : 1
    if (limit.value >= rows().length) renderAll()
    // The timer lets the frame paint first.
    else frame = requestAnimationFrame(() => (timer = setTimeout(renderMore)))
  }

  watch(rows, (list) => (shownBefore.has(list) ? renderAll() : shownBefore.add(list)), { immediate: true })
  renderMore()
  window.addEventListener('beforeprint', renderAll)
  onScopeDispose(() => {
    cancelAnimationFrame(frame)
    clearTimeout(timer)
    window.removeEventListener('beforeprint', renderAll)
  })
  return { limit, renderAll }
}
