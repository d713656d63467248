import { computed, watch, type ComputedRef, type Ref } from 'vue'
import type { NewPassenger, NewWatchJob } from '@/api/types'
import { passengerBody } from '@/features/passenger/passengerRules'
import { chosenExtras, isSelectable, type ListedExtra } from '@/features/product/extraChoice'
import { useProductStore } from '@/features/product/productStore'
import { nameOf, productText as pt } from '@/features/product/productText'
import { useSettingsStore } from '@/stores/settings'
import { tabRef } from '@/stores/tabState'

interface WatchProducts {
  // Empty for the default one.
  fare: Ref<string>
  fares: ComputedRef<{ value: string; text: string }[]>
  extras: ComputedRef<ListedExtra[]>
  // The waitlist keeps no place in a contingent or for an extra.
  allowsWaitlist: ComputedRef<boolean>
  body: ComputedRef<Pick<NewWatchJob, 'product' | 'passengers'>>
}

// The fare and the extras of the watch form. A job has no train yet, so they come from the catalog.
export function useWatchProducts(passengers: Ref<NewPassenger[]>): WatchProducts {
  const store = useSettingsStore()
  const catalog = useProductStore()
  const fare = tabRef('watch.product', () => '')
  watch(() => store.settings?.product_kinds?.some((kind) => kind === 'fare' || kind === 'extra'), (hasChoice) => hasChoice && void catalog.load(), { immediate: true })

  const fares = computed(() => {
    const all = catalog.products.filter(({ kind }) => kind === 'fare')
    const usual = all.find((each) => each.default)
    return [{ value: '', text: usual ? nameOf(usual) : pt('fare.standard') }, ...all.filter((each) => each !== usual).map((each) => ({ value: each.code, text: nameOf(each) }))]
  })
  const extras = computed(() =>
    catalog.products.flatMap(({ category, amount, per_ticket_max = 1, ...extra }) => (category ? { ...extra, per_ticket_max, category, price: amount } : [])).filter(isSelectable),
  )

  function withExtras(who: NewPassenger): NewPassenger {
    const chosen = chosenExtras(who, 0, extras.value)
    return { ...passengerBody(who), ...(chosen.length > 0 && { extras: chosen }) }
  }
  const body = computed(() => ({ ...(fare.value && { product: fare.value }), passengers: passengers.value.map(withExtras) }))
  const allowsWaitlist = computed(() => !catalog.find(fare.value)?.limited && !body.value.passengers.some((who) => who.extras))

  return { fare, fares, extras, allowsWaitlist, body }
}
