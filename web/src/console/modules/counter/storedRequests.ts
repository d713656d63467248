import { watch } from 'vue'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'

// The counter's requests in the tab's storage. Those of a sale hold names and document numbers.

export interface StoredRequest<Body> {
  key: string
  body: Body
  sentAt: number
  // The server has carried it out, so sending it again only reads its result.
  isAnswered?: boolean
}

const prefix = 'chepiao.counter.request.'
const storageKey = (name: string) => `${prefix}${useSessionStore().username}/${name}`

export function storeRequest(name: string, request: StoredRequest<unknown>) {
  sessionStorage.setItem(storageKey(name), JSON.stringify(request))
}

export const forgetRequest = (name: string) => sessionStorage.removeItem(storageKey(name))

// By default a request is kept as long as a hold. After that its passenger has left the counter.
export function findRequest<Body>(name: string, keptMs = (useSettingsStore().settings?.hold_seconds ?? Infinity) * 1000): StoredRequest<Body> | undefined {
  const found = JSON.parse(sessionStorage.getItem(storageKey(name)) ?? 'null') as StoredRequest<Body> | null
  if (found && Date.now() - found.sentAt < keptMs) return found
  forgetRequest(name)
  return undefined
}

// The names that start so.
export const storedRequestNames = (start: string): string[] =>
  Object.keys(sessionStorage).flatMap((key) => (key.startsWith(storageKey(start)) ? key.slice(storageKey('').length) : []))

export function forgetRequestsOnSignOut() {
  const session = useSessionStore()
  const isOthers = (key: string) => key.startsWith(prefix) && !key.startsWith(storageKey(''))
  watch(() => session.username, () => Object.keys(sessionStorage).filter(isOthers).forEach((key) => sessionStorage.removeItem(key)), { immediate: true })
}
