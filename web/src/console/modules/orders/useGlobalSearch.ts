import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useTimeoutFn } from '@vueuse/core'
import { asProblem } from '@/api/problem'
import type { OrderStatus } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import { useNavigation } from '../../shell/useNavigation'
import { customerLabel, searchCustomers } from '../customers/api'
import { ordersApi } from './api'
import { journeyOf, orderPath } from './orderText'

export interface SearchHit {
  to: string
  title: string
  detail?: string
  status?: OrderStatus
  // The order list repeats the search.
  isMore?: boolean
}

// Every search is audited, so none is sent for each key.
const pauseMs = 400
const hitsMax = 6

const folded = (text: string) => text.normalize('NFKC').trim().toLowerCase()

// The results for `text`: pages at once, and what the server finds after a pause.
export function useGlobalSearch() {
  const { t } = useI18n()
  const { may } = useAccessStore()
  const { entries } = useNavigation()
  const text = ref('')
  const query = computed(() => text.value.trim())

  const { data, load } = useLoad(async (signal) => {
    const q = query.value
    const results = await Promise.allSettled([
      may('searchOrders') ? ordersApi.search({ q, limit: hitsMax }, signal) : undefined,
      may('searchCustomers') ? searchCustomers(q, signal) : undefined,
      may('searchTrains') && may('listDepartures') ? ordersApi.searchTrains(q, signal) : undefined,
    ])
    const valueOf = <Value>(result: PromiseSettledResult<Value>) => (result.status === 'fulfilled' ? result.value : undefined)
    const failure = results.find((result) => result.status === 'rejected')
    return { q, orders: valueOf(results[0]), customers: valueOf(results[1]), trains: valueOf(results[2]), problem: failure && asProblem(failure.reason) }
  })
  const found = computed(() => (data.value?.q === query.value ? data.value : undefined))

  const timer = useTimeoutFn(load, pauseMs, { immediate: false })
  watch(query, (now) => (now ? timer.start() : timer.stop()), { flush: 'sync' })

  const groups = computed(() => {
    const { orders, customers, trains } = found.value ?? {}
    const hits: Record<string, SearchHit[]> = {
      // First, so that the highlighted page stays in place when the server answers.
      pages: entries.value.map(({ path, title }) => ({ to: path, title: t(title) })).filter(({ title }) => folded(title).includes(folded(query.value))),
      orders: [
        ...(orders?.orders ?? []).map((order) => {
          const { route, train } = journeyOf(order)
          return { to: useAccessStore().isReseller ? `/counter/orders/${order.booking_id}` : orderPath(order), title: order.booking_reference, detail: `${route} · ${train}`, status: order.status }
        }),
        ...(orders?.truncated && may('listAnyOrders') ? [{ to: '/orders', title: t('c.orders.global.more'), isMore: true }] : []),
      ],
      customers: (customers?.customers ?? []).slice(0, hitsMax).map((each) => ({ to: `/customers/${each.account_id}`, title: customerLabel(each, t), detail: each.email ?? undefined })),
      trains: (trains?.trains ?? []).map(({ number, from, to }) => ({
        to: `/departures?train=${encodeURIComponent(number)}`, title: number, detail: `${placeName(from)} → ${placeName(to)}`,
      })),
    }
    return Object.entries(hits).filter(([, each]) => each.length).map(([name, each]) => ({ name, hits: each }))
  })

  return {
    text,
    groups,
    isSearching: computed(() => query.value !== '' && !found.value),
    isIncomplete: computed(() => found.value?.orders?.up_to_date === false),
    problem: computed(() => found.value?.problem),
    async searchNow() {
      timer.stop()
      await load()
    },
  }
}
