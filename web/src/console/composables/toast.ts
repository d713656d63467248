import { shallowRef } from 'vue'

const shownMax = 3
const shownForMs = 5_000
let lastId = 0

export const toasts = shallowRef<{ id: number; text: string }[]>([])

// Confirms in passing that an action worked. Errors belong beside the form instead.
export function toast(text: string) {
  const id = ++lastId
  toasts.value = [...toasts.value, { id, text }].slice(-shownMax)
  setTimeout(() => (toasts.value = toasts.value.filter((each) => each.id !== id)), shownForMs)
}
