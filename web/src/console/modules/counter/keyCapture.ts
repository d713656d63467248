// Takes what is typed away from the page, as values of KeyboardEvent.key. Pasted or composed text counts as its characters.
import { shallowRef } from 'vue'

// The field in which an input method is composing captured text.
export const composingIn = shallowRef<HTMLInputElement>()

// Modifiers and the browser's own keys, such as F5, are left alone.
const pageKey = /^(.|Enter|Escape|Tab|Backspace|Delete|Home|End|Arrow\w+|F([1-46-9]|10))$/u
const inputMethodKeyCode = 229

// A composition cannot be cancelled, so it runs in the field, which then gets its text back.
function captureComposition(field: HTMLInputElement, take: (key: string) => void): void {
  const { value } = field
  const listeners = new AbortController()
  const options = { capture: true, signal: listeners.signal }
  composingIn.value = field
  field.addEventListener('input', (event) => event.stopImmediatePropagation(), options)
  field.addEventListener('compositionend', ({ data }) => {
    listeners.abort()
    field.value = value
    if (composingIn.value !== field) return
    for (const character of data) take(character)
    composingIn.value = undefined
  }, options)
}

export function captureKeys(isWanted: () => boolean, take: (key: string) => void, signal: AbortSignal): void {
  const options = { capture: true, signal }
  window.addEventListener('keydown', (event) => {
    if (!isWanted() || event.altKey || event.ctrlKey || event.metaKey) return
    event.stopImmediatePropagation()
    if (event.isComposing || event.keyCode === inputMethodKeyCode || !pageKey.test(event.key)) return
    event.preventDefault()
    if (!event.repeat || !/^(Enter|Escape|F\d+)$/.test(event.key)) take(event.key)
  }, options)
  window.addEventListener('beforeinput', (event) => {
    if (!isWanted() || composingIn.value) return
    event.preventDefault()
    for (const character of event.data ?? '') take(character)
  }, options)
  window.addEventListener('compositionstart', ({ target }) => {
    if (isWanted() && target instanceof HTMLInputElement) captureComposition(target, take)
  }, options)
}
