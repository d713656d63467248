import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import { useClassName } from '@/composables/useClassName'
import { useProblemText } from '@/composables/useProblemText'
import { usePlaceText } from '@/features/ticket/placeText'
import { locale } from '@/i18n'
import { clockTime, dayOf, dayText, instantText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import type { BoardingTicket } from './api'
import type { DepartureSummary } from './gateStorage'
import { useOfflineStore } from './offlineStore'

// What the tickets of a list and those of an order have in common.
export type TicketRide = Pick<BoardingTicket, 'from' | 'to' | 'service'> & { departs_at?: string | null }

const nameOf = ({ name, name_en }: { name?: string; name_en?: string }) => (locale.value === 'zh' ? name : name_en) ?? ''

export function useGateText() {
  const { t, te } = useI18n()
  const offline = useOfflineStore()
  const problemText = useProblemText()
  // The server's times have the station's offset. Those of barcodes and of this device are in UTC.
  const time = (instant: string) => (instant.endsWith('Z') ? instantText(instant, offline.zone) : `${dayText(dayOf(instant))} ${clockTime(instant)}`)
  const route = ({ from, to }: Pick<BoardingTicket, 'from' | 'to'>) => (from && to ? `${placeName(from)} → ${placeName(to)}` : '')
  const explain = (group: string) => (problem: Problem) => (te(`c.gate.${group}.${problem.code}`) ? t(`c.gate.${group}.${problem.code}`) : problemText(problem))
  const passenger = ({ passenger_type, passenger_type_name }: BoardingTicket) => (passenger_type_name ? nameOf(passenger_type_name) : t(`passenger.types.${passenger_type}`))

  // Empty if there is nothing to check.
  function proof(ticket: BoardingTicket) {
    const [type, proof] = [passenger(ticket), nameOf({ name: ticket.proof, name_en: ticket.proof_en })]
    if (proof) return t('c.gate.proof', { type, proof })
    return ticket.passenger_type === 'adult' ? '' : t('c.gate.reduced', { type })
  }

  function extras({ extras = [] }: BoardingTicket) {
    const names = extras.map(nameOf)
    const counted = (name: string) => {
      const count = names.filter((each) => each === name).length
      return count > 1 ? `${name} × ${count}` : name
    }
    return [...new Set(names)].map(counted).join(' · ')
  }

  return {
    time,
    passenger,
    proof,
    extras,
    fare: ({ pass_name, product }: BoardingTicket) => (pass_name ? t('c.gate.pass', { name: nameOf(pass_name) }) : nameOf(product ?? {})),
    route,
    place: usePlaceText(),
    className: useClassName(),
    train: ({ service, departs_at }: TicketRide) => [service, departs_at && time(departs_at)].filter(Boolean).join(' · '),
    departure: (departure: DepartureSummary) => `${departure.service} · ${time(departure.departsAt)} · ${route(departure)}`,
    reason: explain('reasons'),
    conflict: explain('conflictReasons'),
  }
}
