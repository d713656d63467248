import { useI18n } from 'vue-i18n'
import { useClassName } from '@/composables/useClassName'
import { nameOf } from '@/features/product/productText'
import type { Chart, ChartTicket } from './api'

export function useChartText() {
  const { t } = useI18n()
  const nameOfClass = useClassName()
  return {
    className({ classes }: Chart, code: string) {
      const found = classes.find((each) => each.class === code)
      return found ? nameOfClass({ name: found.class_name, name_en: found.class_name_en }) : code
    },
    typeName: ({ passenger_type: type, passenger_type_name }: ChartTicket) => (passenger_type_name ? nameOf(passenger_type_name) : t(`passenger.types.${type}`)),
    coachName({ departure: { mode = 'rail' }, coaches }: Chart, coach: string) {
      if (!coach) return t('c.departures.chart.unseated')
      if (mode === 'rail') return t('c.departures.chart.coach', { coach })
      return coaches?.length === 1 ? t('c.departures.chart.seats') : t('c.departures.chart.unit', { coach })
    },
  }
}
