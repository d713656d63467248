import { computed, type ComputedRef } from 'vue'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'

// Whether the signed-in account could sign in with a texted code. Staff cannot.
export function useCanLinkPhone(): ComputedRef<boolean> {
  const store = useSettingsStore()
  const access = useAccessStore()
  return computed(() => store.settings?.sends_sms === true && !access.worksHere)
}
