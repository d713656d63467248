<script setup lang="ts">
// The first half of a sale: the trip and the passengers, up to the hold.
import { computed, nextTick, onMounted, reactive, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSessionStorage } from '@vueuse/core'
import type { Order, Schemas, SeatChoice, Station } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useProblemText } from '@/composables/useProblemText'
import { isBlank, passengerErrors, passengerField } from '@/features/passenger/passengerRules'
import { unofferedExtras } from '@/features/product/extraChoice'
import { extrasOfJourney } from '@/features/product/rideExtras'
import UnofferedExtras from '@/features/product/UnofferedExtras.vue'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { passengerLanguage } from './passengerLanguage'
import PassengerLanguageSelect from './PassengerLanguageSelect.vue'
import { legOf, type Offer, type Ride } from './offer'
import PassengerRows from './PassengerRows.vue'
import RequestProblem from './RequestProblem.vue'
import { findPass, lacksPass, passengerOfSale, passOf, salePassenger } from './salePassenger'
import SeatDialog from './SeatDialog.vue'
import { useTenders } from './tenders'
import TripChoice from './TripChoice.vue'
import { useRequestWait } from './typeAhead'
import { useDurableRequest } from './useDurableRequest'
import { useShortcuts } from './useShortcuts'

const { catalog } = defineProps<{ catalog?: Schemas['Products'] }>()
const emit = defineEmits<{ held: [order: Order] }>()

const { t } = useI18n()
const problemText = useProblemText()
const store = useSettingsStore()
const root = useTemplateRef('root')
const outward = useTemplateRef('outward')
const inward = useTemplateRef('inward')
const picker = computed(() => outward.value?.picker)
const rows = useTemplateRef('rows')

const hold = useDurableRequest('sale', counterApi.hold, { isHarmless: true })
// Most passengers leave from the counter's own station.
const last = useSessionStorage<{ from?: Station }>('chepiao.counter.last', {}, { flush: 'sync' })
const offer = shallowRef<Offer>()
const fare = ref('')
// Set while the sale has a return trip.
const returnStart = shallowRef<{ from?: Station; to?: Station; date?: string }>()
const returnOffer = shallowRef<Offer>()
const returnFare = ref('')
const passengers = ref(hold.resumed?.passengers.map((each) => salePassenger(each)) ?? [salePassenger()])
const people = computed(() => passengers.value.map(({ person }) => person))
const payingTypes = computed(() => passengers.value.flatMap((who) => (who.person.on_lap || passOf(who) ? [] : who.person.type)))
const promoCode = ref(hold.resumed?.promo_code ?? '')
const asksPromoCode = ref(promoCode.value !== '')
const contact = reactive({ email: hold.resumed?.email ?? '', phone: hold.resumed?.phone ?? '' })
const tried = ref(false)
const { terms, request: termsRequest } = useTenders()
const namesOptional = computed(() => terms.value?.names_required === false)
const ownErrors = computed(() =>
  passengerErrors(people.value).map((own, row) => (namesOptional.value && isBlank(people.value[row]!) ? { ...(own.type && { type: own.type }) } : own)),
)

const rides = computed(() => [offer.value, returnOffer.value].flatMap((each) => each?.rides ?? []))
const seated = computed(() => people.value.filter(({ on_lap }) => !on_lap).length)
const seats = shallowRef<Record<string, SeatChoice[]>>({})
const seatsOn = ({ id }: Ride): SeatChoice[] => seats.value[id]?.slice(0, seated.value) ?? []
const seatLabels = computed(() => rides.value.flatMap(seatsOn).map(({ seat }) => seat).join(', '))
const choosesSeats = ref(false)
const chooseSeats = () => (choosesSeats.value = rides.value.length > 0 && !hold.isUncertain.value)

const products = computed(() => catalog?.products ?? [])
// Extras are sold for every ride of the sale.
const ridesWithExtras = computed(() => (products.value.some(({ kind }) => kind === 'extra') ? rides.value.map(legOf) : []))
const extras = useResource(async (signal) => extrasOfJourney(await Promise.all(ridesWithExtras.value.map((ride) => counterApi.extras(ride, signal)))), {
  watch: () => JSON.stringify(ridesWithExtras.value),
})
const unoffered = computed(() => (rides.value.length && extras.data && !extras.pending ? unofferedExtras(passengers.value.map((who) => who.extras), extras.data) : []))
const passSearch = useAsyncAction(() => Promise.all(passengers.value.map(findPass)))
const lacksTrain = computed(() => !offer.value || (returnStart.value !== undefined && !returnOffer.value))

const refusedField = computed(() => hold.problem.value?.field)
const refusalAt = (field: string) => (hold.problem.value && refusedField.value === field ? problemText(hold.problem.value) : undefined)
const errors = computed(() =>
  ownErrors.value.map((own, row) => ({
    ...Object.fromEntries(['name', 'document_number', 'type', 'on_lap', 'pass_id'].map((name) => [name, refusalAt(`passengers[${row}].${name}`)])),
    ...(tried.value && Object.fromEntries(Object.entries(own).map(([name, key]) => [name, t(`passenger.${key}`)]))),
  })),
)
const isShownAtField = computed(() => ['email', 'phone', 'promo_code'].includes(refusedField.value ?? '') || errors.value.some((row) => row[passengerField(refusedField.value)?.name ?? '']))

function addPassenger() {
  if (passengers.value.length >= store.passengersMax) return
  passengers.value.push(salePassenger())
  void rows.value?.focus(passengers.value.length - 1)
}

async function toggleReturn() {
  returnOffer.value = undefined
  returnStart.value = returnStart.value ? undefined : { from: picker.value?.to, to: picker.value?.from, date: picker.value?.date }
  await nextTick()
  if (returnStart.value) inward.value?.picker?.focusDate()
  else await rows.value?.focus()
}

async function askPromoCode() {
  asksPromoCode.value = true
  await nextTick()
  root.value?.querySelector<HTMLElement>('[name=promo_code]')?.focus()
}

const saleLegs = (chosen: Offer | undefined, chosenFare: string) =>
  (chosen?.rides ?? []).map((ride) => ({
    ...legOf(ride),
    ...((ride.product ?? chosenFare) && { product: ride.product ?? chosenFare }),
    ...(seatsOn(ride).length ? { seats: seatsOn(ride) } : ride.place.available === 0 && ride.place.standing ? { standing: 'if_no_seat' as const } : {}),
  }))

async function focusError() {
  await nextTick()
  const wrong = root.value?.querySelector<HTMLElement>('[aria-invalid=true]')
  if (wrong) wrong.focus()
  else if (refusedField.value?.startsWith('passengers')) await rows.value?.focus(passengerField(refusedField.value)?.index)
  else if (!hold.isUncertain.value) await (picker.value?.focusOffers() ?? picker.value?.focus())
}

async function checkAndSend() {
  if (hold.isUncertain.value) return hold.retry()
  passengers.value = passengers.value.filter((each, row) => row === 0 || namesOptional.value || !isBlank(each.person))
  tried.value = true
  if (passengers.value.some(lacksPass)) await passSearch.run()
  if (!offer.value || lacksTrain.value || passengers.value.some(lacksPass) || ownErrors.value.some((own) => Object.keys(own).length)) return focusError()
  if (rides.value.some((ride) => ![0, seated.value].includes(seatsOn(ride).length))) return void chooseSeats()
  last.value = { from: picker.value?.from }
  await hold.send({
    legs: [...saleLegs(offer.value, fare.value), ...saleLegs(returnOffer.value, returnFare.value)],
    passengers: passengers.value.map((each) => passengerOfSale(each, extras.data ?? [])),
    ...(promoCode.value.trim() && { promo_code: promoCode.value }),
    ...(contact.email.trim() && { email: contact.email }),
    ...(contact.phone.trim() && { phone: contact.phone }),
    language: passengerLanguage.value,
  })
  if (!hold.problem.value) return
  void picker.value?.reload()
  void inward.value?.picker?.reload()
  void extras.reload()
  await focusError()
}

const isSubmitting = ref(false)
useRequestWait(() => isSubmitting.value || hold.pending.value, () => hold.result.value !== undefined)

async function submit(): Promise<void> {
  isSubmitting.value = true
  await checkAndSend().finally(() => (isSubmitting.value = false))
}

// The page stores the order before the request is forgotten.
watch(hold.result, (order) => {
  if (order) emit('held', order)
  hold.finish()
})
useShortcuts({ F1: chooseSeats, F4: addPassenger, F6: askPromoCode, F8: toggleReturn })
onMounted(() => picker.value?.focus())
defineExpose({ isBusy: computed(() => hold.pending.value || hold.isUncertain.value) })
</script>

<template>
  <form ref="root" class="space-y-4" novalidate @submit.prevent="submit">
    <div class="space-y-4" :inert="hold.isUncertain.value">
      <PageSection :heading="$t('c.counter.trip')">
        <template #actions>
          <UiButton variant="quiet" class="-my-2" aria-keyshortcuts="F8" @click="toggleReturn">
            {{ returnStart ? $t('c.counter.return.remove') : catalog?.return_percent ? $t('c.counter.return.add', { percent: catalog.return_percent }) : $t('c.counter.return.plain') }} <KeyHint name="F8" />
          </UiButton>
        </template>
        <TripChoice ref="outward" v-model:offer="offer" v-model:fare="fare" :start="last" :products="products" :passenger-types="payingTypes" @next="returnStart ? inward?.picker?.focusDate() : rows?.focus()" />
      </PageSection>
      <PageSection v-if="returnStart" :heading="$t('c.counter.return.heading')">
        <TripChoice ref="inward" v-model:offer="returnOffer" v-model:fare="returnFare" :start="returnStart" :products="products" :passenger-types="payingTypes" @next="rows?.focus()" />
      </PageSection>
      <PageSection :heading="$t('passenger.heading')">
        <template #actions>
          <UiButton variant="quiet" class="md:-my-2" aria-keyshortcuts="F1" :disabled="!rides.length" @click="chooseSeats">{{ $t('c.counter.seats.choose') }} <KeyHint name="F1" /></UiButton>
          <UiButton variant="quiet" class="md:-my-2" aria-keyshortcuts="F6" @click="askPromoCode">{{ $t('c.counter.promoCode') }} <KeyHint name="F6" /></UiButton>
          <UiButton variant="quiet" class="-my-2" aria-keyshortcuts="F4" :disabled="passengers.length >= store.passengersMax" @click="addPassenger">
            {{ $t('passenger.add') }} <KeyHint name="F4" />
          </UiButton>
        </template>
        <PassengerRows ref="rows" v-model="passengers" :errors="errors" :extras="extras.data" :loads-options="extras.pending || termsRequest.pending" :takes-pass="store.settings?.passes || terms?.passes_sold" :names-optional="namesOptional" />
        <UnofferedExtras :codes="unoffered" :products="products" class="mt-3" />
        <p v-if="seatLabels" class="mt-3 font-medium">{{ $t('c.counter.seats.chosen', { seats: seatLabels }) }}</p>
        <UiProblem :problem="termsRequest.problem" :retry="termsRequest.reload" class="mt-3" />
        <UiProblem :problem="extras.problem" :retry="extras.reload" class="mt-3" />
        <UiProblem :problem="passSearch.problem.value" class="mt-3" />
        <div class="mt-3 grid grid-cols-2 items-start gap-3" :class="asksPromoCode ? 'md:grid-cols-[1fr_1fr_1fr_auto]' : 'md:grid-cols-[1fr_1fr_auto]'">
          <FormField v-if="asksPromoCode" v-model="promoCode" name="promo_code" class="max-md:col-span-2" :label="$t('c.counter.promoCode')" :error="refusalAt('promo_code')" maxlength="64" autocomplete="off" />
          <FormField v-model="contact.email" type="email" :label="$t('c.counter.email')" :error="refusalAt('email')" autocomplete="off" />
          <FormField v-model="contact.phone" type="tel" :label="$t('c.counter.phone')" :error="refusalAt('phone')" autocomplete="off" />
          <UiButton type="submit" variant="primary" class="max-md:col-span-2 md:mt-6" :aria-busy="hold.pending.value">{{ $t('c.counter.hold') }} <KeyHint name="Enter" /></UiButton>
        </div>
        <p v-if="!(contact.email && store.settings?.sends_email) && !(contact.phone && store.settings?.sends_sms)" class="mt-2 text-sm text-muted">{{ $t('c.counter.unreachable') }}</p>
        <PassengerLanguageSelect class="mt-3" />
      </PageSection>
    </div>
    <UiNotice v-if="tried && lacksTrain && !hold.problem.value" tone="danger">{{ $t('c.counter.chooseTrain') }}</UiNotice>
    <RequestProblem v-if="!isShownAtField" :problem="hold.problem.value" :is-uncertain="hold.isUncertain.value" @retry="hold.retry" @discard="hold.finish" />
    <SeatDialog v-if="choosesSeats" v-model="seats" :rides="rides" :wanted="seated" :has-fee="products.some(({ category }) => category === 'seat_choice')" @close="choosesSeats = false" />
  </form>
</template>
