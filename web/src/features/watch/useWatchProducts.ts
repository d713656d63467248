import { computed, watch, type ComputedRef, type Ref } from 'vue'
import { api } from '@/api/endpoints'
import type { NewPassenger, NewWatchJob, OrderCard } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { isHolder, ridesLeft } from '@/features/card/passRules'
import { passengerBody } from '@/features/passenger/passengerRules'
import { chosenExtras } from '@/features/product/extraChoice'
import { fareOptions } from '@/features/product/fareChoice'
import { useProductStore } from '@/features/product/productStore'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { tabRef } from '@/stores/tabState'

export interface WatchPass {
  id: string
  card: OrderCard
  // Among the passengers.
  holder: NewPassenger | undefined
}

interface WatchProducts {
  // Empty for the default one.
  fare: Ref<string>
  fares: ComputedRef<{ value: string; text: string }[]>
  passes: ComputedRef<WatchPass[]>
  // The waitlist keeps no place in a contingent.
  allowsWaitlist: ComputedRef<boolean>
  body: ComputedRef<Pick<NewWatchJob, 'product' | 'passengers'>>
}

// The fare, extras and passes of the watch form. A job has no train yet, so they come from the catalog.
export function useWatchProducts(passengers: Ref<NewPassenger[]>, passIds: Ref<string[]>): WatchProducts {
  const store = useSettingsStore()
  const session = useSessionStore()
  const catalog = useProductStore()
  const fare = tabRef('watch.product', () => '')
  watch(() => store.settings?.product_kinds?.some((kind) => kind === 'fare' || kind === 'extra'), (hasChoice) => hasChoice && void catalog.load(), { immediate: true })

  const fares = computed(() => fareOptions(catalog.products))

  const own = useLoad(async (signal) => (session.signedIn ? api.passes(signal) : []))
  watch(() => session.username, own.load, { immediate: true })
  const passes = computed(() =>
    (own.data.value ?? []).flatMap(({ order_id: id, card }) => (card && ridesLeft(card) ? { id, card, holder: passengers.value.find((who) => !who.on_lap && isHolder(card, who)) } : [])),
  )

  function withProducts(who: NewPassenger): NewPassenger {
    const chosen = chosenExtras(who, 0, catalog.extras)
    const pass = passes.value.find(({ id, holder }) => holder === who && passIds.value.includes(id))
    return { ...passengerBody(who), ...(chosen.length > 0 && { extras: chosen }), ...(pass && { pass_id: pass.id }) }
  }
  const body = computed(() => ({ ...(fare.value && { product: fare.value }), passengers: passengers.value.map(withProducts) }))
  const allowsWaitlist = computed(() => !catalog.find(fare.value)?.limited)

  return { fare, fares, passes, allowsWaitlist, body }
}
