<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import type { ClassOffer, Journey, Order } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import JourneyList from '@/features/journey/JourneyList.vue'
import ChangeDialog from '@/features/order/ChangeDialog.vue'
import DateStrip from '@/features/search/DateStrip.vue'
import { asItRuns } from '@/features/ticket/asItRuns'
import { isUnused } from '@/features/ticket/isUnused'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useOrderStore } from '@/stores/orders'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { id } = defineProps<{ id: string }>()

const route = useRoute()
const router = useRouter()
const orders = useOrderStore()
const store = useSettingsStore()

const order = computed(() => orders.byId.get(id))
const { problem: noOrder, load: loadOrder } = useLoad(() => orders.load(id))
void loadOrder()

// Tickets of one leg are changed together; the one that was pressed tells which leg.
const first = computed(() => {
  const unused = order.value?.tickets.filter(isUnused) ?? []
  return unused.find(({ ticket_id }) => ticket_id === route.query['ticket']) ?? unused[0]
})
const candidates = computed(
  () => order.value?.tickets.filter((ticket) => isUnused(ticket) && ticket.leg === first.value?.leg) ?? [],
)
const now = computed(() => first.value && asItRuns(first.value))
// The train that was offered for a missed connection is shown alone, until others are asked for.
const onlyOffered = ref(Boolean(route.query['offered']))
const offered = computed(() => (onlyOffered.value ? order.value?.legs.find(({ leg }) => leg === first.value?.leg)?.alternative : undefined))
const chosen = ref<string[]>([])
const date = ref('')
watch(
  first,
  (ticket) => {
    if (!ticket || chosen.value.length) return
    chosen.value = (offered.value ? candidates.value : [ticket]).map(({ ticket_id }) => ticket_id)
    const departs = now.value?.departs_at
    date.value = offered.value ? dayOf(offered.value.departs_at) : store.clampDate(departs ? dayOf(departs) : undefined)
  },
  { immediate: true },
)

const { data: journeys, problem, pending, load } = useLoad(async (signal) => {
  const way = offered.value ?? now.value
  if (!way || !date.value) return undefined
  const found = await api.journeys({ from: way.from.code, to: way.to.code, date: date.value }, signal)
  return found.filter(({ legs }) => legs.length === 1 && (!offered.value || legs[0]?.departure_id === offered.value.departure_id))
})
watch([date, onlyOffered, () => first.value?.ticket_id], () => void load(), { immediate: true })

const picked = ref<{ journey: Journey; offer: ClassOffer }>()

function choose(journey: Journey, classes: string[]) {
  const offer = journey.classes.find((each) => each.class === classes[0])
  if (offer && chosen.value.length) picked.value = { journey, offer }
}

function changed(to: Order) {
  void orders.load(id)
  void router.replace({ name: 'order', params: { id: to.order_id } })
}
</script>

<template>
  <div class="space-y-5">
    <RouterLink
      :to="{ name: 'order', params: { id } }"
      class="-ms-1 inline-flex min-h-11 items-center px-1 text-rail underline-offset-4 hover:underline"
    >
      ‹ {{ $t('order.heading') }}
    </RouterLink>
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('change.heading') }}</h1>
    <UiProblem v-if="noOrder" :problem="noOrder" :retry="loadOrder" />
    <UiLoading v-else-if="!order" :label="$t('common.loading')" />
    <template v-else-if="now">
      <fieldset class="card p-5">
        <legend class="sr-only">{{ $t('change.who') }}</legend>
        <p class="mb-2 font-semibold break-keep">
          {{ now.service }} {{ placeName(now.from) }} → {{ placeName(now.to) }}
          <span v-if="now.departs_at" class="font-normal whitespace-nowrap text-muted">
            {{ dayText(dayOf(now.departs_at), 'long') }} {{ clockTime(now.departs_at) }}
          </span>
        </p>
        <label v-for="ticket in candidates" :key="ticket.ticket_id" class="flex min-h-11 cursor-pointer items-center gap-3">
          <input v-model="chosen" type="checkbox" :value="ticket.ticket_id" class="size-5 shrink-0 accent-rail" />
          {{ ticket.passenger.name }}
        </label>
      </fieldset>
      <h2 class="text-xl font-semibold">{{ $t('change.choose') }}</h2>
      <UiButton v-if="offered" @click="onlyOffered = false">{{ $t('change.others') }}</UiButton>
      <DateStrip
        v-else-if="store.settings && date"
        v-model="date"
        :first="store.settings.first_date"
        :last="store.settings.last_date"
        :today="store.settings.today"
      />
      <UiProblem v-if="problem" :problem="problem" :retry="load" />
      <UiLoading v-else-if="pending" :label="$t('common.loading')" />
      <UiEmpty v-else-if="journeys && !journeys.length" :heading="$t('journey.empty')" :text="$t('journey.emptyText')" />
      <JourneyList v-else-if="journeys" :journeys="journeys" :party="{ passengers: chosen.length || 1, mayStand: false, mayWait: false }" @choose="choose" />
      <ChangeDialog
        v-if="picked && order"
        :order="order"
        :ticket-ids="chosen"
        :journey="picked.journey"
        :offer="picked.offer"
        @changed="changed"
        @close="picked = undefined"
      />
    </template>
    <UiEmpty v-else :heading="$t('order.empty')" :text="$t('order.emptyText')" />
  </div>
</template>
