import { clear, createStore } from 'idb-keyval'

// The IndexedDB store for what pages keep to work offline. It is emptied when its user signs out.
export const userCache = createStore('chepiao-user-cache', 'entries')

export async function clearUserCache(): Promise<void> {
  try {
    await clear(userCache)
  } catch {
    // A browser without IndexedDB has stored nothing.
  }
}
