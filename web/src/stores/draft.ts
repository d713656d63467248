import { computed, watch } from 'vue'
import { defineStore } from 'pinia'
import type { Journey, Money, NewPassenger } from '@/api/types'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { ageGroupOf, isBlank, kindOf, lapInfant, withKind, type PassengerKind } from '@/features/passenger/passengerKind'
import { extrasBody, type ExtraCounts } from '@/features/product/extraChoice'
import { useOrderStore } from './orders'
import { clearTabState, tabRef } from './tabState'

export interface Chosen {
  journey: Journey
  classes: string[] // of each leg
  resultsPath?: string // the page on which it was chosen
  tripTotal?: Money // what that page showed for the whole trip, up to this journey
}

// The party of a search, which the booking form starts from.
export interface SearchedParty {
  kinds: PassengerKind[]
  extras?: ExtraCounts[] // of each passenger
  passId?: string
  promoCode?: string
}

const hasExtras = ({ extras = [] }: SearchedParty): boolean => extras.some((counts) => extrasBody(counts).length > 0)
const withExtras = (who: NewPassenger, counts: ExtraCounts = {}): NewPassenger => ({ ...who, extraCounts: { 0: counts, 1: counts } })
const placesOf = ({ legs }: Journey): string => `${legs[0]?.from.code} ${legs.at(-1)?.to.code}`
const passengersKey = ({ kinds, extras }: SearchedParty): string => JSON.stringify(kinds.map((kind, index) => [kind, extrasBody(extras?.[index] ?? {})]))

// The last order placed from this draft.
interface Placed {
  orderId: string
  fingerprint: string // of the form
  // No train was chosen since, so paying for it completes the draft.
  isCurrent: boolean
}

// The order being put together. It stays in the tab until it is paid, so an unpaid order can be corrected or placed again.
export const useDraftStore = defineStore('draft', () => {
  const orders = useOrderStore()
  const chosen = tabRef<Chosen | undefined>('checkout.outward', () => undefined)
  const inbound = tabRef<Chosen | undefined>('checkout.inbound', () => undefined)
  const passengers = tabRef('checkout.passengers', () => [blankPassenger()])
  const promoCode = tabRef('checkout.promoCode', () => '')
  const searchedParty = tabRef<SearchedParty>('checkout.searchedParty', () => ({ kinds: ['adult'] }))
  const placed = tabRef<Placed | undefined>('checkout.placed', () => undefined)

  const chosenJourneys = computed<Chosen[]>(() => (chosen.value ? [chosen.value, ...(inbound.value ? [inbound.value] : [])] : []))
  const seatsNeeded = computed(() => passengers.value.filter(({ on_lap }) => !on_lap).length)
  // While it is, the totals of the search apply.
  const isSearchedParty = computed(
    () => passengersKey(searchedParty.value) === passengersKey({ kinds: passengers.value.map(kindOf), extras: passengers.value.map(({ extraCounts }) => extraCounts?.[0] ?? {}) }),
  )

  // The settings may arrive after this store was created.
  watch(defaultDocument, (document_type) => (passengers.value = passengers.value.map((each) => (isBlank(each) ? { ...each, document_type } : each))))

  watch(
    () => placed.value && orders.byId.get(placed.value.orderId)?.status,
    (status) => {
      if (!placed.value?.isCurrent || (status !== 'TICKETED' && status !== 'PAID')) return
      clearTabState('checkout.')
      clearTabState('search.')
    },
  )

  // Starts a trip: a return journey chosen earlier is dropped, and so are the extras that were added for other places.
  function choose(journey: Journey, classes: string[], resultsPath?: string, tripTotal?: Money): void {
    if (chosen.value && placesOf(chosen.value.journey) !== placesOf(journey)) {
      passengers.value = passengers.value.map((who, index) => (who.extraCounts ? withExtras(who, searchedParty.value.extras?.[index]) : who))
    }
    chosen.value = { journey, classes, resultsPath, tripTotal }
    inbound.value = undefined
    if (placed.value) placed.value.isCurrent = false
  }

  function chooseInbound(journey: Journey, classes: string[], resultsPath?: string, tripTotal?: Money): void {
    inbound.value = { journey, classes, resultsPath, tripTotal }
  }

  function setClass(journeyIndex: number, legIndex: number, code: string): void {
    const target = [chosen, inbound][journeyIndex]
    if (!target?.value) return
    target.value = { ...target.value, classes: target.value.classes.map((known, index) => (index === legIndex ? code : known)) }
    for (const each of chosenJourneys.value) each.tripTotal = undefined
  }

  // Fits those already typed in to the party of a search. The same party again leaves the form as it was edited.
  function setParty({ kinds, extras, passId, promoCode: code = '' }: SearchedParty): void {
    const [before, party] = [searchedParty.value, { kinds, extras, passId, promoCode: code }]
    searchedParty.value = party
    if (code !== (before.promoCode ?? '')) promoCode.value = code
    if (passengersKey(party) === passengersKey(before)) return
    const typed = passengers.value.filter((each) => !isBlank(each))
    const take = (fits: (who: NewPassenger) => boolean): NewPassenger | undefined => (typed.some(fits) ? typed.splice(typed.findIndex(fits), 1)[0] : undefined)
    const matched = kinds.map((kind) => take((who) => kindOf(who) === kind)).map((who, index) => who ?? take((other) => ageGroupOf(other) === kinds[index]))
    passengers.value = kinds.map((kind, index) => {
      // A child may have moved between a lap and a seat, and an adult to another type.
      const who = matched[index] ?? withKind(take(({ type }) => (type === 'child') === (kind === 'child' || kind === lapInfant)) ?? blankPassenger(), kind)
      return hasExtras(party) || hasExtras(before) ? withExtras(who, extras?.[index]) : who
    })
  }

  return { chosen, inbound, chosenJourneys, passengers, promoCode, searchedParty, isSearchedParty, seatsNeeded, placed, choose, chooseInbound, setClass, setParty }
})

export const blankPassenger = (): NewPassenger => ({
  name: '',
  document_type: defaultDocument(),
  document_number: '',
  type: 'adult',
})
