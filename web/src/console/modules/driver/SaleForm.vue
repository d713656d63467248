<script setup lang="ts">
// What is sold, its price, and a button for each tender. It starts with one adult from the current stop to the last.
import { computed, reactive, ref, watch } from 'vue'
import type { Problem } from '@/api/problem'
import { spreadExtras } from '@/features/product/extraChoice'
import { fareOptions } from '@/features/product/fareChoice'
import { nameOf, productText as pt } from '@/features/product/productText'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import { money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { useResource } from '../../composables/useResource'
import { counterApi } from '../counter/api'
import { useTenders } from '../counter/tenders'
import type { DriverDeparture } from '../gate/api'
import { driverApi, type Ride, type Sale } from './api'
import CountField from './CountField.vue'

const { run, stopIndex, refusal, scannedPass = undefined } = defineProps<{ run: DriverDeparture; stopIndex: number; pending: boolean; refusal?: Problem; scannedPass?: string }>()
defineEmits<{ sell: [sale: Sale] }>()

const perTypeMax = 20
const referenceLength = 8

const stops = run.stops.map((stop, index) => ({ ...stop, index, value: String(index), text: placeName(stop.station) }))
const origins = stops.filter(({ boards }) => boards)
const from = ref((origins.filter(({ index }) => index <= stopIndex).at(-1) ?? origins[0] ?? stops[0]!).value)
const destinations = computed(() => stops.filter(({ alights, index }) => alights && index > Number(from.value)))
const to = ref('')
watch(destinations, (all) => all.some(({ value }) => value === to.value) || (to.value = (all.at(-1) ?? stops.at(-1)!).value), { immediate: true })
const classCode = ref(run.classes[0]!.code)
const leg = computed(() => ({ from: stops[Number(from.value)]!.station.code, to: stops[Number(to.value)]!.station.code, class: classCode.value }))

const people = reactive(new Map([[run.passenger_types[0]!.code, 1]]))
const infants = ref(0)
const fare = ref('')
const catalog = useResource(counterApi.products)
const fares = computed(() => fareOptions(catalog.data?.products.filter(({ days_ahead_min }) => !days_ahead_min) ?? []))
const promoCode = ref('')
const typedPass = ref('')
const pass = computed(() => scannedPass ?? (typedPass.value.replace(/[\s-]/g, '') || undefined))
const units = reactive(new Map<string, number>())
const { tenders, request: tendersRequest } = useTenders()
const extras = useResource((signal) => counterApi.extras({ departure_id: run.departure_id, ...leg.value }, signal), { watch: leg })

const seatedTypes = computed(() => [...people].flatMap(([type, count]) => Array<string>(count).fill(type)))
const ride = computed((): Ride => {
  const given = spreadExtras(seatedTypes.value, (extras.data ?? []).flatMap((extra) => Array<typeof extra>(units.get(extra.code) ?? 0).fill(extra)))
  const seated = seatedTypes.value.map((type, index) => ({ type, extras: given[index], ...(index === 0 && { pass: pass.value }) }))
  const onLaps = Array.from({ length: infants.value }, () => ({ type: 'child', on_lap: true }))
  return { ...leg.value, product: fare.value || undefined, promo_code: promoCode.value || undefined, passengers: [...seated, ...onLaps] }
})
const isComplete = computed(() => seatedTypes.value.length > 0 && (!pass.value || pass.value.length >= referenceLength))
const quote = useResource(async (signal) => (isComplete.value ? driverApi.quote(run.departure_id, ride.value, signal) : undefined), { watch: () => JSON.stringify(ride.value) })
watch(() => refusal, (now) => now && quote.reload())
const total = computed(() => (quote.pending || quote.problem ? undefined : quote.data?.total))
const failed = computed(() => [quote, tendersRequest, extras].find(({ problem }) => problem))
</script>

<template>
  <fieldset :disabled="pending" class="min-w-0 space-y-2">
    <UiSelect v-model="from" :label="$t('c.driver.sale.from')" :options="origins" />
    <UiSelect v-model="to" :label="$t('c.driver.sale.to')" :options="destinations" />
    <UiSelect v-if="run.classes.length > 1" v-model="classCode" :label="$t('c.departures.class')" :options="run.classes.map((each) => ({ value: each.code, text: nameOf(each) }))" />
    <CountField v-for="type in run.passenger_types" :key="type.code" :model-value="people.get(type.code)" :label="nameOf(type)" :max="perTypeMax" @update:model-value="people.set(type.code, $event)" />
    <CountField v-model="infants" :label="$t('passenger.types.infant')" :max="seatedTypes.length" />
    <UiSelect v-if="fares.length > 1" v-model="fare" :label="pt('fare.heading')" :options="fares" />
    <details v-if="extras.data?.length" class="space-y-2">
      <summary class="cursor-pointer py-2 font-medium">{{ $t('c.driver.sale.extras') }}</summary>
      <CountField
        v-for="extra in extras.data"
        :key="extra.code"
        :model-value="units.get(extra.code)"
        :label="`${nameOf(extra)} ${money(extra.price)}`"
        :max="extra.per_ticket_max * seatedTypes.length"
        @update:model-value="units.set(extra.code, $event)"
      />
    </details>
    <details v-if="!scannedPass">
      <summary class="cursor-pointer py-2 font-medium">{{ $t('c.driver.pass.title') }}</summary>
      <UiTextField v-model="typedPass" :label="$t('c.driver.pass.reference')" :hint="$t('c.driver.pass.hint')" autocomplete="off" autocapitalize="characters" />
    </details>
    <PromoCodeField v-model="promoCode" :problem="quote.problem?.field === 'promo_code' ? quote.problem.code : undefined" note="" />
    <div class="sticky bottom-0 space-y-2 border-t border-line bg-card py-2">
      <UiProblem :problem="failed?.problem ?? refusal" :retry="failed?.reload" />
      <p v-for="{ holder, rides_left } in total ? quote.data?.passes : []" :key="holder" class="font-medium wrap-anywhere">
        {{ $t('c.driver.pass.holder', { name: holder }) }}<template v-if="rides_left"> · {{ $t('c.driver.pass.ridesLeft', { count: rides_left }) }}</template>
      </p>
      <p role="status" :aria-busy="quote.pending" class="flex items-baseline justify-between">
        {{ $t('c.driver.sale.total') }} <span class="text-3xl font-bold">{{ total ? money(total) : '–' }}</span>
      </p>
      <UiButton v-if="total?.amount === 0" variant="primary" class="min-h-14 w-full text-lg" :pending="pending" @click="$emit('sell', { ride, total: 0, tender: 'cash' })">{{ $t('c.driver.sale.issue') }}</UiButton>
      <div v-else class="flex flex-wrap gap-2">
        <UiButton
          v-for="tender in tenders"
          :key="tender.code"
          variant="primary"
          class="min-h-14 flex-1 text-lg"
          :data-tender="tender.code"
          :disabled="!total"
          :pending="pending"
          @click="$emit('sell', { ride, total: total!.amount, tender: tender.code })"
        >
          {{ nameOf(tender) }}
        </UiButton>
      </div>
    </div>
  </fieldset>
</template>
