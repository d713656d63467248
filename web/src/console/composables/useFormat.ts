import { computed } from 'vue'
import { locale } from '@/i18n'
import { money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'

// Numbers and times in the chosen language, and in the operator's currency and time zone.
export function useFormat() {
  const store = useSettingsStore()
  const tag = computed(() => (locale.value === 'zh' ? 'zh-CN' : 'en-GB'))
  const clock = (instant: string, options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(tag.value, { ...options, hourCycle: 'h23', timeZone: store.settings?.zone }).format(new Date(instant))

  return {
    number: (value: number) => value.toLocaleString(tag.value),
    // Of a share from 0 to 1.
    percent: (share: number) => share.toLocaleString(tag.value, { style: 'percent', maximumFractionDigits: 1 }),
    // Of minor units in the operator's currency.
    money: (amount: number) => money({ amount, currency: store.settings?.currency ?? 'XXX', exponent: store.settings?.currency_exponent }),
    dateTime: (instant: string) => clock(instant, { year: 'numeric', month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit' }),
    exactDateTime: (instant: string) => clock(instant, { dateStyle: 'medium', timeStyle: 'medium' }),
    time: (instant: string) => clock(instant, { hour: '2-digit', minute: '2-digit' }),
  }
}
