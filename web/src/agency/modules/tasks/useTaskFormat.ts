import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'

interface TaskFormat {
  moment: (instant: string) => string
  duration: (ms: number) => string
  between: (from: string, until: string | null) => string
}

// Tasks take seconds, so their times are shown to the second.
export function useTaskFormat(): TaskFormat {
  const { t } = useI18n()
  const store = useSettingsStore()

  function moment(instant: string): string {
    const date = new Date(instant)
    const year = date.getFullYear() === new Date().getFullYear() ? undefined : 'numeric'
    return date.toLocaleString(locale.value === 'zh' ? 'zh-CN' : 'en-GB', {
      year, month: 'short', day: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', hourCycle: 'h23', timeZone: store.settings?.zone,
    })
  }
  function duration(ms: number): string {
    if (ms < 1000) return t('a.tasks.units.ms', { n: ms })
    const [unit, size] = ms < 120_000 ? ['s', 1000] : ms < 7_200_000 ? ['min', 60_000] : ['h', 3_600_000]
    return t(`a.tasks.units.${unit}`, { n: Number((ms / size).toFixed(1)) })
  }
  // The API's times have whole seconds.
  function between(from: string, until: string | null): string {
    if (!until) return ''
    const ms = Date.parse(until) - Date.parse(from)
    return ms < 1000 ? `< ${duration(1000)}` : duration(ms)
  }
  return { moment, duration, between }
}
