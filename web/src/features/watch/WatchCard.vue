<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { api } from '@/api/endpoints'
import type { WatchJob } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useClassName } from '@/composables/useClassName'
import { useProductStore } from '@/features/product/productStore'
import { countedName, nameOf } from '@/features/product/productText'
import { dayText, instantText, listText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { reasonText } from '@/i18n/serverTexts'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { jobStateOf } from './jobState'
import WatchParty from './WatchParty.vue'
import WatchPayment from './WatchPayment.vue'
import { crossesMidnight } from './watchWish'

const { job } = defineProps<{ job: WatchJob }>()
const emit = defineEmits<{ changed: [] }>()

const store = useSettingsStore()
const className = useClassName()
const { t } = useI18n()
const classText = (code: string) => {
  const known = store.settings?.place_classes.find((each) => each.class === code)
  return known ? className(known) : code
}
const catalog = useProductStore()
if ((job.wish.product || job.wish.extras) && !catalog.catalog) void catalog.load()
const productName = (code: string): string => nameOf(catalog.find(code) ?? { name: code, name_en: code })
const extrasText = computed(() => {
  const counts = new Map<string, number>()
  for (const { code, quantity } of job.wish.extras ?? []) counts.set(code, (counts.get(code) ?? 0) + quantity)
  return [...counts].map(([code, count]) => countedName(productName(code), count)).join(' · ')
})
const looks = { attention: 'bg-warn-soft text-warn', good: 'bg-rail-soft text-rail-deep', over: 'bg-line/60 text-ink' }
const state = computed(() => jobStateOf(job))
const orderId = computed(() => (['INIT', 'PAID'].includes(state.value.name) ? job.waitlist_order_id : (job.order_id ?? job.waitlist_order_id)))
const mustPay = computed(() => state.value.name === 'RESERVED' || state.value.name === 'INIT')
const hasLapsed = computed(() => job.status === 'ORDERED' && ['CANCELLED', 'EXPIRED', 'REFUNDED'].includes(state.value.name))
const days = computed(() => {
  const [first = '', last = first] = [job.wish.dates[0], job.wish.dates.at(-1)]
  return first === last ? dayText(first) : `${dayText(first)} – ${dayText(last)}`
})
const departureTimes = computed(() => {
  const { leaves_from: from, leaves_until: until } = job.wish
  return `${from}–${crossesMidnight(from, until) ? t('watch.nextDay', { time: until }) : until}`
})
const arrival = computed(() => {
  const { leaves_from: from, arrives_by: time } = job.wish
  return time && t('watch.arrivingBy', { time: time <= from ? t('watch.nextDay', { time }) : time })
})

// One seat comes back and many want it: the same refusal again and again is one line, with its latest train.
type News = WatchJob['news'][number]
const news = computed(() =>
  job.news.reduce<{ last: News; times: number }[]>((all, each) => {
    const before = all.at(-1)
    if (before && each.what === 'refused' && before.last.what === 'refused' && before.last.why?.en === each.why?.en) {
      return [...all.slice(0, -1), { last: each, times: before.times + 1 }]
    }
    return [...all, { last: each, times: 1 }]
  }, []),
)

const { run: stop, pending, problem } = useAsyncAction(async () => {
  await api.stopWatchJob(job.watch_id)
  emit('changed')
})
</script>

<template>
  <article class="card p-4 sm:p-5" :class="{ 'border-stripe': mustPay }">
    <div class="flex items-start justify-between gap-3">
      <div class="min-w-0">
        <h2 v-for="way in job.wish.ways" :key="way.from + way.to" class="text-lg font-semibold">
          {{ placeName({ name: way.from_name, name_en: way.from_name_en }) }} → {{ placeName({ name: way.to_name, name_en: way.to_name_en }) }}
        </h2>
        <p class="text-muted">
          {{ days }} · {{ departureTimes }} · {{ job.wish.classes.map(classText).join(' / ') }}
          <template v-if="arrival"> · {{ arrival }}</template>
          <template v-if="job.wish.services.length"> · {{ job.wish.services.join(' ') }}</template>
          <template v-if="job.wish.product"> · {{ productName(job.wish.product) }}</template>
          <template v-if="extrasText"> · {{ extrasText }}</template>
          <template v-if="job.wish.promo_code"> · {{ job.wish.promo_code }}</template>
          <template v-if="job.wish.group"> · {{ job.wish.group }}</template>
        </p>
      </div>
      <span role="status" class="shrink-0 rounded-full px-3 py-1 text-sm font-medium" :class="looks[state.tone]">{{ $t(`watch.status.${state.name}`) }}</span>
    </div>
    <UiNotice v-if="job.unmatched_services.length" tone="warn" class="mt-3">
      {{ $t('watch.unmatched', { services: listText(job.unmatched_services) }) }}
    </UiNotice>
    <UiNotice v-if="job.disruptions" tone="warn" class="mt-3">
      <span v-for="{ service, date, cancelled, delay_minutes: minutes } in job.disruptions" :key="service + date" class="block">
        {{ $t(cancelled ? 'watch.cancelled' : 'watch.late', { service, day: dayText(date), minutes }) }}
      </span>
    </UiNotice>
    <UiNotice v-if="hasLapsed" tone="info" class="mt-3">{{ $t('watch.lapsed') }}</UiNotice>
    <WatchParty :job="job" class="mt-3" />
    <ul class="mt-3 space-y-1 text-sm">
      <li v-for="{ last: each, times } in news" :key="each.at + each.what" class="flex gap-3">
        <time class="shrink-0 text-muted">{{ instantText(each.at, store.settings?.zone) }}</time>
        <span>
          {{ $t(`watch.news.${each.what}`) }}
          <template v-if="each.service"> {{ each.service }} {{ dayText(each.date) }} {{ classText(each.class) }}</template>
          <template v-if="each.why"> ({{ reasonText(each.why) }})</template>
          <template v-if="times > 1"> × {{ times }}</template>
        </span>
      </li>
    </ul>
    <WatchPayment v-if="mustPay && orderId" :key="orderId" :order-id="orderId" class="mt-3" />
    <UiProblem :problem="problem" class="mt-3" />
    <div class="mt-3 flex gap-3 empty:hidden">
      <RouterLink
        v-if="orderId"
        :to="{ name: 'order', params: { id: orderId } }"
        class="inline-flex min-h-11 items-center"
        :class="mustPay ? 'rounded-[9px] bg-rail px-5 font-medium text-white hover:bg-rail-deep' : 'text-rail underline underline-offset-4'"
      >
        {{ $t(mustPay ? 'watch.payNow' : state.name === 'TICKETED' ? 'watch.toTickets' : 'watch.toOrder') }}
      </RouterLink>
      <UiButton v-if="job.status === 'WATCHING'" :pending="pending" @click="stop()">{{ $t('watch.stop') }}</UiButton>
    </div>
  </article>
</template>
