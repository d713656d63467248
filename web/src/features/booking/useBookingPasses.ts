import { computed, watch, type ComputedRef } from 'vue'
import { api } from '@/api/endpoints'
import type { NewPassenger, OrderCard } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { passHolder } from '@/features/card/passHolder'
import { isHolder, isValidOn, ridesLeft } from '@/features/card/passRules'
import { riddenStops } from '@/features/journey/riddenStops'
import { isBlank } from '@/features/passenger/passengerRules'
import { useDraftStore } from '@/stores/draft'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { tabRef } from '@/stores/tabState'
import type { BookingLeg } from './useBookingLegs'

// A pass of the buyer that is valid on some of the trip.
export interface UsablePass {
  id: string
  card: OrderCard
  legKeys: string[]
  // Those of them that it covers from end to end.
  wholeLegKeys: string[]
  hasRides: boolean
  // With the whole document number.
  holder: NewPassenger | undefined
}

export interface BookingPasses {
  usable: ComputedRef<UsablePass[]>
  passOf: (who: NewPassenger) => UsablePass | undefined
  isUsed: (pass: UsablePass) => boolean
  canUse: (pass: UsablePass) => boolean
  setUsed: (pass: UsablePass, used: boolean) => void
}

// A passenger travels on a pass of theirs unless the buyer declines it. `heldRides` are those of the buyer's unpaid order.
export function useBookingPasses(legs: () => readonly BookingLeg[], heldRides: (passId: string) => number): BookingPasses {
  const draft = useDraftStore()
  const session = useSessionStore()
  const store = useSettingsStore()
  const declined = tabRef<string[]>('checkout.declinedPasses', () => [])

  // Also if no pass is on sale any more, because those that were sold stay valid.
  const { data, load } = useLoad(async (signal) => {
    const orders = session.signedIn ? await api.passes(signal) : []
    return { orders, travellers: orders.some(({ card }) => card?.holder?.document_number) ? await api.travellers() : [] }
  })
  watch(() => session.username, load, { immediate: true })

  // A pass for certain stations may cover a part of a ride.
  const needsStops = computed(() => data.value?.orders.some(({ card }) => card?.scope?.stations.length) ?? false)
  const stops = useLoad(async () => {
    const found = (needsStops.value ? legs() : []).map(async ({ leg }) => {
      const calls = (await api.departure(leg.departure_id)).stops
      const { from, to } = riddenStops(calls, leg)
      return [leg.departure_id, [leg.from, ...calls.slice(from + 1, Math.max(to, 0)), leg.to]] as const
    })
    return new Map(await Promise.all(found))
  })
  watch(() => needsStops.value && legs().map(({ leg }) => `${leg.departure_id} ${leg.from.code} ${leg.to.code}`).join(), stops.load)

  const isSearched = (id: string): boolean => id === draft.searchedParty.passId
  const usable = computed(() =>
    [...(data.value?.orders ?? [])].sort((a, b) => Number(isSearched(b.order_id)) - Number(isSearched(a.order_id))).flatMap(({ order_id: id, card }): UsablePass | [] => {
      if (!card) return []
      const legKeys = legs().flatMap(({ key, leg, classCode }) => (isValidOn(card, leg, classCode, stops.data.value?.get(leg.departure_id)) ? key : []))
      const wholeLegKeys = legs().flatMap(({ key, leg, classCode }) => (isValidOn(card, leg, classCode) ? key : []))
      const rides = ridesLeft(card) + heldRides(id)
      return legKeys.length && rides ? { id, card, legKeys, wholeLegKeys, hasRides: rides >= legKeys.length, holder: passHolder(card, data.value?.travellers ?? []) } : []
    }),
  )

  const isWanted = ({ id, hasRides }: UsablePass): boolean => hasRides && !declined.value.includes(id)
  // Namesakes without documents look the same, and only one of them holds it.
  const holderIn = ({ card }: UsablePass): NewPassenger | undefined => draft.passengers.find((who) => !who.on_lap && isHolder(card, who))
  const passOf = (who: NewPassenger): UsablePass | undefined => usable.value.find((pass) => isWanted(pass) && holderIn(pass) === who)
  function blankFor({ holder }: UsablePass): number {
    const blank = (fits: (type: string) => boolean): number => draft.passengers.findIndex((who) => isBlank(who) && !who.on_lap && fits(who.type))
    const sameType = blank((type) => type === holder?.type)
    return sameType >= 0 ? sameType : blank((type) => (type === 'child') === (holder?.type === 'child'))
  }
  const canAdd = (pass: UsablePass): boolean => pass.holder !== undefined && (blankFor(pass) >= 0 || draft.passengers.length < store.passengersMax)

  function addHolder(pass: UsablePass): void {
    if (!pass.holder || holderIn(pass)) return
    const index = blankFor(pass)
    if (index < 0) draft.passengers.push({ ...pass.holder })
    else draft.passengers[index] = { ...pass.holder, extraCounts: draft.passengers[index]?.extraCounts }
  }

  function setUsed(pass: UsablePass, used: boolean): void {
    if (used) addHolder(pass)
    const sameHolder = usable.value.filter((other) => holderIn(other) === holderIn(pass)).map(({ id }) => id)
    declined.value = [...new Set([...declined.value, ...sameHolder])].filter((id) => !used || id !== pass.id)
  }

  watch([data, stops.data], () => {
    const pass = usable.value.find((each) => isWanted(each) && blankFor(each) >= 0)
    if (pass && (isSearched(pass.id) || draft.passengers.every(isBlank))) addHolder(pass)
  })

  return {
    usable, passOf, setUsed,
    isUsed: (pass) => draft.passengers.some((who) => passOf(who) === pass),
    canUse: (pass) => pass.hasRides && (holderIn(pass) !== undefined || canAdd(pass)),
  }
}
