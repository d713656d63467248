// Form state in the tab's session storage. It outlasts Back, a reload and an expired session, but not signing out.
import { onScopeDispose, ref, watch, type Ref } from 'vue'

// Change the number when a stored shape changes: a tab can stay open across an upgrade.
const keyPrefix = 'chepiao.form.1.'
const inUse = new Set<{ key: string; reset: () => void }>()

function read<T>(key: string): T | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? '') as T
  } catch {
    return undefined
  }
}

// A deep ref of a JSON value, stored under `name` at each change.
export function tabRef<T>(name: string, initial: () => T): Ref<T> {
  const key = keyPrefix + name
  const state = ref(read<T>(key) ?? initial()) as Ref<T>
  watch(() => JSON.stringify(state.value ?? null), (text) => sessionStorage.setItem(key, text), { flush: 'sync' })
  const entry = { key, reset: (): void => void (state.value = initial()) }
  inUse.add(entry)
  onScopeDispose(() => inUse.delete(entry))
  return state
}

// Forgets the values whose names start with `prefix`, in memory and in storage.
export function clearTabState(prefix = ''): void {
  const matches = (key: string): boolean => key.startsWith(keyPrefix + prefix)
  for (const { key, reset } of inUse) if (matches(key)) reset()
  for (const key of Object.keys(sessionStorage).filter(matches)) sessionStorage.removeItem(key)
}
