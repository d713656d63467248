<script setup lang="ts">
// The first half of a sale: the trip and the passengers, up to the hold.
import { computed, nextTick, onMounted, reactive, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSessionStorage } from '@vueuse/core'
import type { NewPassenger, Order, Station } from '@/api/types'
import { useProblemText } from '@/composables/useProblemText'
import { defaultDocument } from '@/features/passenger/defaultDocument'
import { isBlank, passengerErrors, passengerField } from '@/features/passenger/passengerRules'
import { locale } from '@/i18n'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { legOf, type Offer } from './offer'
import PassengerRows from './PassengerRows.vue'
import RequestProblem from './RequestProblem.vue'
import TripPicker from './TripPicker.vue'
import { useDurableRequest } from './useDurableRequest'
import { useShortcuts } from './useShortcuts'

const emit = defineEmits<{ held: [order: Order] }>()

const { t } = useI18n()
const problemText = useProblemText()
const store = useSettingsStore()
const root = useTemplateRef('root')
const picker = useTemplateRef('picker')
const rows = useTemplateRef('rows')

const hold = useDurableRequest('sale', counterApi.hold, { isHarmless: true })
// Most passengers leave from the counter's own station.
const last = useSessionStorage<{ from?: Station }>('chepiao.counter.last', {}, { flush: 'sync' })
const blankPassenger = (): NewPassenger => ({ name: '', document_type: defaultDocument(), document_number: '', type: 'adult' })
const offer = shallowRef<Offer>()
const passengers = ref<NewPassenger[]>(hold.resumed?.passengers.map((each) => ({ ...blankPassenger(), ...each })) ?? [blankPassenger()])
const contact = reactive({ email: hold.resumed?.email ?? '', phone: hold.resumed?.phone ?? '' })
const tried = ref(false)

const refusedField = computed(() => hold.problem.value?.field)
const refusalAt = (field: string) => (hold.problem.value && refusedField.value === field ? problemText(hold.problem.value) : undefined)
const errors = computed(() =>
  passengerErrors(passengers.value, true).map((own, row) => ({
    ...Object.fromEntries(['name', 'document_number', 'type', 'on_lap'].map((name) => [name, refusalAt(`passengers[${row}].${name}`)])),
    ...(tried.value && Object.fromEntries(Object.entries(own).map(([name, key]) => [name, t(`passenger.${key}`)]))),
  })),
)
const isShownAtField = computed(() => ['email', 'phone'].includes(refusedField.value ?? '') || errors.value.some((row) => row[passengerField(refusedField.value)?.name ?? '']))

function addPassenger() {
  if (passengers.value.length >= store.passengersMax) return
  passengers.value.push(blankPassenger())
  void rows.value?.focus(passengers.value.length - 1)
}

async function focusError() {
  await nextTick()
  const wrong = root.value?.querySelector<HTMLElement>('[aria-invalid=true]')
  if (wrong) wrong.focus()
  else if (refusedField.value?.startsWith('passengers')) await rows.value?.focus(passengerField(refusedField.value)?.index)
  else if (!hold.isUncertain.value) await (picker.value?.focusOffers() ?? picker.value?.focus())
}

async function submit() {
  if (hold.isUncertain.value) return hold.retry()
  passengers.value = passengers.value.filter((each, row) => row === 0 || !isBlank(each))
  tried.value = true
  if (!offer.value || passengerErrors(passengers.value, true).some((own) => Object.keys(own).length)) return focusError()
  last.value = { from: picker.value?.from }
  await hold.send({
    legs: [{ ...legOf(offer.value), ...(offer.value.place.available === 0 && offer.value.place.standing ? { standing: 'if_no_seat' } : {}) }],
    passengers: passengers.value.map((each) => ({ ...each })),
    ...(contact.email.trim() && { email: contact.email }),
    ...(contact.phone.trim() && { phone: contact.phone }),
    language: locale.value,
  })
  if (!hold.problem.value) return
  void picker.value?.reload()
  await focusError()
}

// The page stores the order before the request is forgotten.
watch(hold.result, (order) => {
  if (order) emit('held', order)
  hold.finish()
})
useShortcuts({ F4: addPassenger })
onMounted(() => picker.value?.focus())
defineExpose({ isBusy: computed(() => hold.pending.value || hold.isUncertain.value) })
</script>

<template>
  <form ref="root" class="space-y-4" novalidate @submit.prevent="submit">
    <div class="space-y-4" :inert="hold.isUncertain.value">
      <PageSection :heading="$t('c.counter.trip')">
        <TripPicker ref="picker" v-model="offer" :start="last" @next="rows?.focus()" />
      </PageSection>
      <PageSection :heading="$t('passenger.heading')">
        <template #actions>
          <UiButton variant="quiet" class="-my-2" aria-keyshortcuts="F4" :disabled="passengers.length >= store.passengersMax" @click="addPassenger">
            {{ $t('passenger.add') }} <KeyHint name="F4" />
          </UiButton>
        </template>
        <PassengerRows ref="rows" v-model="passengers" :errors="errors" />
        <div class="mt-3 grid grid-cols-2 items-start gap-3 md:grid-cols-[1fr_1fr_auto]">
          <FormField v-model="contact.email" type="email" :label="$t('c.counter.email')" :error="refusalAt('email')" autocomplete="off" />
          <FormField v-model="contact.phone" type="tel" :label="$t('c.counter.phone')" :error="refusalAt('phone')" autocomplete="off" />
          <UiButton type="submit" variant="primary" class="max-md:col-span-2 md:mt-6" :aria-busy="hold.pending.value">{{ $t('c.counter.hold') }} <KeyHint name="Enter" /></UiButton>
        </div>
      </PageSection>
    </div>
    <UiNotice v-if="tried && !offer && !hold.problem.value" tone="danger">{{ $t('c.counter.chooseTrain') }}</UiNotice>
    <RequestProblem v-if="!isShownAtField" :problem="hold.problem.value" :is-uncertain="hold.isUncertain.value" @retry="hold.retry" @discard="hold.finish" />
  </form>
</template>
