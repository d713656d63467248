<script setup lang="ts">
// The price tester. Its question is kept in the URL, and answered again whenever it changes.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { refDebounced } from '@vueuse/core'
import type { Query } from '@/api/contract'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import FormField from '@/console/ui/FormField.vue'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import { addDays } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import PricingPage from '../PricingPage.vue'
import { pricingApi } from '../api'
import { nameOf, providePricing } from '../context'
import MoreOptions from '../form/MoreOptions.vue'
import NumberInput from '../form/NumberInput.vue'
import { berthLevels } from '../types'
import { useOptions } from '../useOptions'
import NoServices from './NoServices.vue'
import PriceResult from './PriceResult.vue'
import ServicePicker from './ServicePicker.vue'

const hoursMax = 366 * 24

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = providePricing()
const options = useOptions()
const isEmpty = ref(false)
const url = useUrlState({ service: '', from: '', to: '', class: '', type: 'adult', product: '', date: addDays(pricing.today, 7), berth: '', sold_on: '', load: '', hours: '24', when: 'before', change_date: '' })

const line = useCatalogLoad(async (signal) => (url.service ? draft.read((id) => pricingApi.matrix(id, url.service, {}, signal)) : undefined), () => url.service)
const stations = computed(() => (line.data?.stations ?? []).map(({ code, name, name_en }) => ({ value: code, text: placeName({ name, name_en: name_en ?? undefined }) })))
const classes = computed(() => (line.data?.classes ?? []).map((value) => ({ value, text: pricing.className(value) })))
const products = useCatalogLoad((signal) => draft.all('products', {}, signal))
const fares = computed(() => (products.data ?? []).filter(({ kind = 'fare' }) => kind === 'fare').map((each) => ({ value: each.key, text: nameOf(each) })))
const origins = computed(() => stations.value.slice(0, -1))

// A choice that the service does not have falls back to its whole run and its main class.
const choice = (name: 'from' | 'to' | 'class', among: () => { value: string }[], usual: () => string | undefined) =>
  computed({ get: () => among().find(({ value }) => value === url[name])?.value ?? usual() ?? '', set: (next) => (url[name] = next) })
const from = choice('from', () => origins.value, () => origins.value[0]?.value)
const destinations = computed(() => stations.value.slice(stations.value.findIndex(({ value }) => value === from.value) + 1))
const to = choice('to', () => destinations.value, () => destinations.value.at(-1)?.value)
const placeClass = choice('class', () => classes.value, () => line.data?.class)

// Both have one decimal.
const tenths = (name: 'load' | 'hours') =>
  computed({ get: () => (/^[\d.]+$/.test(url[name]) ? Math.round(Number(url[name]) * 10) : undefined), set: (next) => (url[name] = next === undefined ? '' : String(next / 10)) })
const load = tenths('load')
const hours = tenths('hours')

const question = computed((): Query<'/admin/catalog/drafts/{draft}/price-test'> | undefined => {
  const isComplete = url.date && (load.value ?? 0) <= 1000 && (hours.value ?? 0) <= hoursMax * 10
  const minutes = hours.value === undefined ? undefined : hours.value * (url.when === 'after' ? -6 : 6)
  const { type, product, date, berth, sold_on, change_date } = url
  if (!line.data || !isComplete) return undefined
  return { service: line.data.service, from: from.value, to: to.value, class: placeClass.value, type, product, date, berth, sold_on, change_date, load_permille: load.value, minutes_before: minutes }
})
const settled = refDebounced(question, 200)
const isSettled = computed(() => JSON.stringify(question.value) === JSON.stringify(settled.value))
const test = useCatalogLoad(
  async (signal) => {
    const query = settled.value
    return query ? draft.read((id) => pricingApi.test(id, query, signal)) : undefined
  },
  () => settled.value,
)
</script>

<template>
  <PricingPage :description="t('c.pricing.tester.description')" :back="{ to: '/catalog/fares', text: t('c.pricing.fares.title') }">
    <NoServices v-if="isEmpty" />
    <div v-show="!isEmpty" class="card space-y-3 p-4">
      <div class="grid grid-cols-2 gap-3 md:grid-cols-4">
        <ServicePicker v-model="url.service" @empty="isEmpty = $event" />
        <template v-if="line.data">
          <UiSelect v-model="from" :label="t('c.pricing.from')" :options="origins" />
          <UiSelect v-model="to" :label="t('c.pricing.to')" :options="destinations" />
          <UiSelect v-model="placeClass" :label="t('c.pricing.class')" :options="classes" />
          <UiSelect v-model="url.type" :label="t('c.pricing.passengerType')" :options="pricing.typeOptions" />
          <UiSelect v-if="fares.length" v-model="url.product" :label="t('c.pricing.tester.product')" :options="[{ value: '', text: t('c.pricing.products.default') }, ...fares]" />
          <FormField v-model="url.date" class="max-md:col-span-2" type="date" :label="t('c.pricing.tester.date')" :error="url.date ? undefined : t('c.ui.required')" />
          <NumberInput v-model="hours" class="max-md:col-span-2" :label="t('c.pricing.tester.hours')" :hint="t('c.pricing.tester.hoursHint')" :decimals="1" :max="hoursMax * 10" />
        </template>
      </div>
      <MoreOptions v-if="line.data">
        <div class="grid gap-3 sm:grid-cols-3 xl:grid-cols-5">
          <FormField v-model="url.sold_on" type="date" :label="t('c.pricing.tester.soldOn')" :hint="t('c.pricing.tester.soldOnHint')" />
          <NumberInput v-model="load" :label="t('c.pricing.tester.load')" :decimals="1" :max="1000" />
          <UiSelect v-model="url.berth" :label="t('c.pricing.berth')" :options="[{ value: '', text: t('c.pricing.any') }, ...options('berth', berthLevels)]" />
          <UiSelect v-model="url.when" :label="t('c.pricing.tester.when')" :options="options('hours', ['before', 'after'])" />
          <FormField v-model="url.change_date" type="date" :label="t('c.pricing.tester.changeTo')" :hint="t('c.pricing.tester.changeToHint')" />
        </div>
      </MoreOptions>
    </div>
    <UiProblem v-if="line.problem" :problem="line.problem" :retry="line.reload" />
    <LoadingRows v-else-if="!isEmpty && !line.data" />
    <AsyncContent v-else-if="question" v-slot="{ data }" :of="test">
      <div v-if="data" class="grid items-start gap-4" :class="{ 'lg:grid-cols-2': data.draft }" aria-live="polite" :aria-busy="test.pending || !isSettled">
        <PriceResult v-if="data.draft" data-result="draft" :heading="t('c.pricing.tester.draft')" :result="data.draft" :compared-with="data.in_force" />
        <PriceResult data-result="in-force" :heading="t('c.pricing.tester.inForce', { version: data.version })" :result="data.in_force" />
      </div>
    </AsyncContent>
  </PricingPage>
</template>
