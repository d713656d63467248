import { computed, type Ref } from 'vue'
import { serverNow } from '@/api/clock'
import { useSettingsStore } from '@/stores/settings'
import { parseTypedDate } from './typedDate'

// The date that a clerk's text stands for; undefined if it is none.
export function useTypedDate(text: Ref<string>) {
  const store = useSettingsStore()
  // A counter stays open past midnight, so the day of the settings may be old.
  const today = () => new Intl.DateTimeFormat('sv-SE', { timeZone: store.settings?.zone }).format(serverNow())
  return computed(() => parseTypedDate(text.value, today()))
}
