import { computed, type ComputedRef } from 'vue'
import { useRoute, useRouter, type LocationQueryRaw } from 'vue-router'
import type { Journey, JourneyQuery } from '@/api/types'
import { journeyKey } from '@/features/journey/journeyFilter'
import { lowestTotal } from '@/features/journey/partyTotals'
import { dayOf } from '@/i18n/format'
import { useDraftStore, type Chosen } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import { legsMaxOf } from './party'
import { usePrivatePartyStore } from './privatePartyStore'
import { roundTripCriteria } from './roundTrip'
import { inboundQuery, outwardQuery, readTrip, tripParameters, type Trip, type When } from './trip'
import { useCheckedParty } from './useCheckedParty'

export interface TripSearch {
  trip: ComputedRef<Trip | undefined> // once the settings have arrived
  party: ReturnType<typeof useCheckedParty>
  outward: ComputedRef<Chosen | undefined> // while the return is being chosen
  when: ComputedRef<When | undefined> // of the direction being chosen
  query: ComputedRef<JourneyQuery | undefined> // once the party is checked
  firstDate: ComputedRef<string>
  search: (trip: Trip) => Promise<void>
  setWhen: (change: Partial<When>) => void
  setChanges: (changes: boolean) => void
  // Without a step in the history, which Back could not leave.
  includeChanges: () => void
  choose: (journey: Journey, classes: string[]) => void
  changeOutward: () => void
}

const later = (a: string, b: string): string => (a > b ? a : b)
// Stations differ between routes, and so between the two directions.
const noStationFilters = { from_station: undefined, to_station: undefined }

const arrivalDay = ({ legs }: Journey): string => dayOf(legs.at(-1)?.expected_arrives_at ?? '')

function justAfterArrival({ legs }: Journey): string {
  const latest = Math.max(...legs.flatMap((leg) => [Date.parse(leg.arrives_at), Date.parse(leg.expected_arrives_at)]))
  return new Date(latest + 60_000).toISOString()
}

// The state of the results page, all of it in the address but for a pass and a promo code. `outward` there names the journey in the draft.
export function useTripSearch(): TripSearch {
  const route = useRoute()
  const router = useRouter()
  const store = useSettingsStore()
  const draft = useDraftStore()
  const privateParty = usePrivatePartyStore()

  // The route changes before this page is unmounted.
  const trip = computed<Trip | undefined>((previous) => {
    if (route.name !== 'journeys') return previous
    const read = store.settings && readTrip(route.query, store.settings)
    return read && { ...read, party: { ...read.party, ...privateParty.party } }
  })
  const outward = computed<Chosen | undefined>((previous) => {
    if (route.name !== 'journeys') return previous
    return trip.value?.inbound && draft.chosen && journeyKey(draft.chosen.journey) === route.query['outward'] ? draft.chosen : undefined
  })
  const party = useCheckedParty(() => trip.value?.party, () => trip.value?.inbound !== undefined)
  const firstDate = computed(() => (outward.value ? store.clampDate(arrivalDay(outward.value.journey)) : (store.settings?.first_date ?? '')))
  const when = computed(() => (outward.value ? trip.value?.inbound : trip.value?.outward))
  const query = computed<JourneyQuery | undefined>(() => {
    if (!trip.value || !store.settings || !party.checked.value) return undefined
    const { text } = party.checked.value
    const legsMax = legsMaxOf(trip.value.party, store.settings)
    if (!outward.value || !trip.value.inbound) return outwardQuery(trip.value, legsMax, text)
    const { journey } = outward.value
    const together = roundTripCriteria(outward.value, party.checked.value, store.settings)
    return { ...inboundQuery(trip.value, trip.value.inbound, legsMax - journey.legs.length, together.party ?? text), ...together, not_before: justAfterArrival(journey) }
  })

  async function navigate(change: Partial<Trip>, more: LocationQueryRaw): Promise<void> {
    if (trip.value) await router.push({ name: 'journeys', query: { ...route.query, ...tripParameters({ ...trip.value, ...change }), ...more } })
  }
  const go = (change: Partial<Trip>, more: LocationQueryRaw = {}): void => void navigate(change, more)

  const inboundFrom = (date: string): When | undefined => trip.value?.inbound && { ...trip.value.inbound, date: later(trip.value.inbound.date, date) }

  function search(next: Trip): Promise<void> {
    const isSameRoute = next.from === trip.value?.from && next.to === trip.value.to && !outward.value
    return navigate({ inbound: undefined, ...next }, { outward: undefined, ...(!isSameRoute && noStationFilters) })
  }

  function setWhen(change: Partial<When>): void {
    if (!when.value) return
    const next = { ...when.value, ...change }
    if (outward.value) go({ inbound: next })
    else go({ outward: next, inbound: inboundFrom(next.date) }, { outward: undefined })
  }

  function choose(journey: Journey, classes: string[]): void {
    if (!trip.value || !party.checked.value) return
    draft.setParty(party.checked.value)
    const total = query.value?.party ? lowestTotal(journey, classes) : undefined
    if (outward.value) draft.chooseInbound(journey, classes, route.fullPath, query.value?.outward ? total : undefined)
    else draft.choose(journey, classes, route.fullPath, total)
    if (draft.inbound || !trip.value.inbound) return void router.push({ name: 'book' })
    const inbound = inboundFrom(store.clampDate(arrivalDay(journey)))
    go({ inbound }, { outward: journeyKey(journey), period: undefined, ...noStationFilters })
  }

  return {
    trip, party, outward, when, query, firstDate, search, setWhen, choose,
    setChanges: (changes) => go({ changes }),
    includeChanges: () => void router.replace({ query: { ...route.query, changes: '1' } }),
    changeOutward: () => go({}, { outward: undefined, period: undefined, ...noStationFilters }),
  }
}
