import { watch, type Ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useSessionStorage } from '@vueuse/core'

// The token of a one-time setup or invitation link. It leaves the address bar and the history at once, and
// outlives a reload of this tab only.
export function useSetupToken(storageKey = 'chepiao.setup-token'): Ref<string | null> {
  const route = useRoute()
  const router = useRouter()
  const token = useSessionStorage<string | null>(storageKey, null, { flush: 'sync' })
  watch(
    () => route.hash,
    (hash) => {
      const given = new URLSearchParams(hash.slice(1)).get('token')
      if (!given) return
      token.value = given
      void router.replace({ hash: '' })
    },
    { immediate: true },
  )
  return token
}
