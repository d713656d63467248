import { computed, reactive } from 'vue'
import type { NewWaiting } from '@/api/types'
import type { BookingLeg } from '@/features/booking/useBookingLegs'
import { journeyKey } from '@/features/journey/journeyFilter'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import { tabRef } from '@/stores/tabState'
import { openCutOffs, type CutOff } from './cutOffs'
import { optionKey, withinLimits, type WaitlistOption } from './waitlistOptions'

export interface WaitlistRequest {
  readonly active: boolean
  // The train that the passenger selected, then the alternatives in the order added.
  readonly options: WaitlistOption[]
  // The option that sets the deposit.
  readonly dearest: WaitlistOption | undefined
  readonly cutOffs: CutOff[]
  readonly offersStanding: boolean
  cutOff: CutOff['code']
  standing: boolean
  addedTrains: boolean
  has: (option: WaitlistOption) => boolean
  canAdd: (option: WaitlistOption) => boolean
  toggle: (option: WaitlistOption) => void
  body: (passengers: NewWaiting['passengers']) => NewWaiting
}

// The waitlist part of the booking form. It is active while there is a `first` choice.
export function useWaitlistRequest(first: () => BookingLeg | undefined): WaitlistRequest {
  const draft = useDraftStore()
  const store = useSettingsStore()
  // Alternatives belong to the train that they were added to.
  const stored = tabRef('checkout.waitlist.alternatives', () => ({ train: '', options: [] as WaitlistOption[] }))
  const train = (): string => (draft.chosen ? journeyKey(draft.chosen.journey) : '')
  const alternatives = computed({
    get: () => (stored.value.train === train() ? stored.value.options : []),
    set: (next) => (stored.value = { train: train(), options: next }),
  })
  const preferredCutOff = tabRef<CutOff['code']>('checkout.waitlist.cutOff', () => '6h')
  const standing = tabRef('checkout.waitlist.standing', () => false)
  const addedTrains = tabRef('checkout.waitlist.addedTrains', () => false)

  const options = computed(() => {
    const { leg, offer } = first() ?? {}
    return leg && offer ? [{ leg, offer }, ...alternatives.value.filter((other) => optionKey(other) !== optionKey({ leg, offer }))] : []
  })
  const cutOffs = computed(() => openCutOffs(store.settings?.waitlist.cut_off_minutes ?? [], options.value.map(({ leg }) => leg.departs_at)))
  // A train that leaves soon allows only the shorter deadlines.
  const cutOff = computed({
    get: () => (cutOffs.value.find(({ code }) => code === preferredCutOff.value) ?? cutOffs.value.at(-1))?.code ?? preferredCutOff.value,
    set: (code) => (preferredCutOff.value = code),
  })
  // Standing places that can be bought now cannot be waited for.
  const offersStanding = computed(() => {
    const places = options.value.flatMap(({ offer }) => (offer.standing === undefined ? [] : offer.available + offer.standing))
    return places.length > 0 && places.every((count) => count < draft.seatsNeeded)
  })
  const has = (option: WaitlistOption): boolean => options.value.some((other) => optionKey(other) === optionKey(option))

  const request = reactive({
    options, cutOffs, cutOff, offersStanding, standing, addedTrains, has,
    active: computed(() => options.value.length > 0),
    dearest: computed(() => [...options.value].sort((a, b) => (b.offer.price?.amount ?? 0) - (a.offer.price?.amount ?? 0))[0]),
    canAdd: (option: WaitlistOption): boolean => store.settings !== undefined && withinLimits([...options.value, option], store.settings.waitlist),
    toggle(option: WaitlistOption): void {
      alternatives.value = has(option) ? alternatives.value.filter((other) => optionKey(other) !== optionKey(option)) : [...alternatives.value, option]
    },
    body: (passengers: NewWaiting['passengers']): NewWaiting => ({
      wishes: options.value.map(({ leg, offer }) => ({
        departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: offer.class, standing: standing.value && offersStanding.value,
      })),
      passengers,
      cut_off: cutOff.value,
      added_trains: addedTrains.value,
    }),
  })
  return request
}
