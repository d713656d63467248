import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { type Chart, departuresApi, type SeatSelection } from './api'
import { rangeCodes, type StopRange } from './stops'

// The action that blocks or releases seats, and then waits for the chart to show it.
export function useBlocking(props: { chart: Chart; changed: () => Promise<void> }) {
  const { t } = useI18n()
  return useAsyncAction(async (how: 'block' | 'release', seats: SeatSelection['seats'], range: StopRange) => {
    await departuresApi.setBlocked(props.chart.departure.departure_id, how, { seats, ...rangeCodes(props.chart.stops, range) })
    await props.changed()
    toast(t(how === 'block' ? 'c.departures.block.blocked' : 'c.departures.block.released'))
  })
}
