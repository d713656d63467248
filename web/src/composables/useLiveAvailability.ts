import { computed, onScopeDispose, reactive, toValue, watch, type MaybeRefOrGetter } from 'vue'
import { api } from '@/api/endpoints'
import { followEvents } from '@/api/eventStream'
import type { AvailabilityEvent, ClassOffer, Journey, Leg } from '@/api/types'
import { legOffers } from '@/features/journey/legOffers'

// The classes of each leg of a journey and its status, which follow the sale while `journey` is given.
export function useLiveAvailability(journey: MaybeRefOrGetter<Journey | undefined>) {
  const latest = reactive(new Map<number, AvailabilityEvent>())
  let streams: AbortController | undefined

  function close() {
    streams?.abort()
    latest.clear()
  }

  function follow(next: Journey | undefined) {
    close()
    streams = new AbortController()
    for (const [index, { departure_id, from, to }] of (next?.legs ?? []).entries()) {
      void followEvents(api.availabilityUrl(departure_id, { from: from.code, to: to.code }), streams.signal, ({ name, data }) => {
        if (name === 'availability') latest.set(index, JSON.parse(data) as AvailabilityEvent)
      })
    }
  }

  const legKey = () => toValue(journey)?.legs.map(({ departure_id, from, to }) => `${departure_id}:${from.code}-${to.code}`).join('+')
  watch(legKey, () => follow(toValue(journey)), { immediate: true })
  onScopeDispose(close)

  const live = computed(() => latest.size > 0 && latest.size === toValue(journey)?.legs.length)
  const classesOf = (of: Journey, index: number): ClassOffer[] => {
    const now = latest.get(index)?.classes
    return legOffers(of, index).map((offer) => (now ? { ...offer, available: now.find((each) => each.class === offer.class)?.available ?? 0 } : offer))
  }
  const legsOf = (of: Journey): Leg[] =>
    of.legs.map((leg, index) => {
      const { status, expected_departs_at, expected_arrives_at, departure_platform, sales_closed } = latest.get(index) ?? leg
      return { ...leg, status, expected_departs_at, expected_arrives_at, departure_platform, sales_closed }
    })

  return { live, classesOf, legsOf }
}
