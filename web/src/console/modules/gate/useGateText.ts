import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import { useClassName } from '@/composables/useClassName'
import { useProblemText } from '@/composables/useProblemText'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, dayOf, dayText, instantText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import type { BoardingTicket } from './api'
import type { DepartureSummary } from './gateStorage'
import { useOfflineStore } from './offlineStore'

export function useGateText() {
  const { t, te } = useI18n()
  const offline = useOfflineStore()
  const problemText = useProblemText()
  // The server's times have the station's offset. Those of barcodes and of this device are in UTC.
  const time = (instant: string) => (instant.endsWith('Z') ? instantText(instant, offline.zone) : `${dayText(dayOf(instant))} ${clockTime(instant)}`)
  const route = ({ from, to }: Pick<BoardingTicket, 'from' | 'to'>) => (from && to ? `${placeName(from)} → ${placeName(to)}` : '')
  const explain = (group: string) => (problem: Problem) => (te(`c.gate.${group}.${problem.code}`) ? t(`c.gate.${group}.${problem.code}`) : problemText(problem))

  return {
    time,
    route,
    place: usePlaceText(),
    className: useClassName(),
    train: ({ service, departs_at }: BoardingTicket) => [service, departs_at && time(departs_at)].filter(Boolean).join(' · '),
    departure: (departure: DepartureSummary) => `${departure.service} · ${time(departure.departsAt)} · ${route(departure)}`,
    reason: explain('reasons'),
    conflict: explain('conflictReasons'),
  }
}
