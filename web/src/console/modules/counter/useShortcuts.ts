import { useEventListener } from '@vueuse/core'

// Page-wide keys, by KeyboardEvent.key. An open dialog has the keyboard to itself.
export function useShortcuts(actions: Record<string, () => unknown>) {
  useEventListener(window, 'keydown', (event) => {
    const action = actions[event.key]
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    if (!action || isModified || event.defaultPrevented || event.isComposing || document.querySelector('dialog[open]')) return
    event.preventDefault()
    if (!event.repeat) action()
  })
}

// Enter, unless it confirms the text of an input method or comes from a key that is held down.
export const isPlainEnter = (event: KeyboardEvent) => event.key === 'Enter' && !event.isComposing && !event.repeat

// A held Enter would run through several steps, and take cash on the way.
export function ignoreHeldEnter(event: KeyboardEvent) {
  if (event.key === 'Enter' && event.repeat) event.preventDefault()
}
