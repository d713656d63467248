import { computed, ref } from 'vue'
import { defineStore } from 'pinia'
import { api } from '@/api/endpoints'
import type { Notice } from '@/api/types'
import { useSessionStore } from './session'

const storageKey = (username: string | undefined) => `chepiao.notices.${username}`

// What happened to the orders without their buyer's doing, newest first, and up to which number it was seen.
export const useNoticeStore = defineStore('notices', () => {
  const session = useSessionStore()
  const listed = ref<Notice[]>([])
  const nextCursor = ref<number | null>(null)
  const seen = ref(0)

  const newest = computed(() => listed.value[0]?.number ?? 0)
  const unseen = computed(() => listed.value.filter(({ number }) => number > seen.value).length)

  // A failure is not shown: the next refresh makes up for it.
  async function refresh(): Promise<void> {
    const { username } = session
    const page = await api.notices().catch(() => undefined)
    if (!page || session.username !== username) return
    seen.value = Number(localStorage.getItem(storageKey(username))) || 0
    if ((page.notices[0]?.number ?? 0) <= newest.value) return
    listed.value = page.notices
    nextCursor.value = page.next_cursor
  }

  async function loadMore() {
    const page = await api.notices(nextCursor.value ?? undefined)
    listed.value = [...listed.value, ...page.notices]
    nextCursor.value = page.next_cursor
  }

  function markSeen() {
    seen.value = Math.max(seen.value, newest.value)
    localStorage.setItem(storageKey(session.username), String(seen.value))
  }

  function clear() {
    listed.value = []
    nextCursor.value = null
    seen.value = 0
  }

  return { listed, nextCursor, seen, newest, unseen, refresh, loadMore, markSeen, clear }
})
