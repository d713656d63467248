import { onScopeDispose } from 'vue'

// Runs an action at once, or at the end of the mouse press that is under way. A field is left at the start of a press, and
// whatever moves the page then takes the pressed button from under the pointer.
export function useAfterPress(): (action: () => void) => void {
  let isPressed = false
  let waiting: (() => void) | undefined

  function release(): void {
    const action = waiting
    isPressed = false
    waiting = undefined
    action?.()
  }

  const listeners = new AbortController()
  const options = { capture: true, signal: listeners.signal }
  addEventListener('mousedown', () => (isPressed = true), options)
  // A press that opens a menu or starts a drag may have no mouseup.
  for (const event of ['mouseup', 'dragend', 'contextmenu', 'keydown', 'input']) addEventListener(event, release, options)
  onScopeDispose(() => listeners.abort())

  return (action) => (isPressed ? void (waiting = action) : action())
}
