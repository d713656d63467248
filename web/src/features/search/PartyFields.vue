<script setup lang="ts">
// Who travels and what they bring. Only parties that fit into one order can be selected.
// `kinds` are the types that the server gave the passengers, and `problem` is its refusal.
import { computed, watch } from 'vue'
import type { Problem } from '@/api/problem'
import type { Settings } from '@/api/types'
import { useProblemText } from '@/composables/useProblemText'
import FormProblem from '@/features/booking/FormProblem.vue'
import { useProductStore } from '@/features/product/productStore'
import { nameOf } from '@/features/product/productText'
import PromoCodeField from '@/features/promo/PromoCodeField.vue'
import UiSelect from '@/ui/UiSelect.vue'
import CountSelect from './CountSelect.vue'
import { adultsMin, countOf, lapsOf, noAge, oldestChild, seatsOf, sellsChildTickets, withCount, withinLimits, type SearchParty } from './party'
import { refusedField, type PartyField } from './partyMembers'
import PassSelect from './PassSelect.vue'

const { settings, kinds, problem } = defineProps<{ settings: Settings; submitted: boolean; kinds?: readonly string[]; problem?: Problem; isReturn?: boolean }>()
const party = defineModel<SearchParty>({ required: true })

const catalog = useProductStore()
const problemText = useProblemText()
watch(() => settings.product_kinds?.includes('extra') && !catalog.catalog, (lacksExtras) => lacksExtras && void catalog.load(), { immediate: true })

const room = computed(() => settings.passengers_max - seatsOf(party.value) - party.value.infants)
const ages = Array.from({ length: oldestChild + 1 }, (_, age) => ({ value: String(age), text: String(age) }))
// What an address names but is not on sale is listed too, so that it can be removed.
const withChosen = <Known extends { code: string }>(known: readonly Known[], chosen: readonly string[] = []) =>
  [...known, ...[...new Set(chosen)].filter((code) => !known.some((each) => each.code === code)).map((code) => ({ code, name: code, name_en: code, per_ticket_max: 0 }))]
const otherTypes = computed(() => withChosen(settings.passenger_types?.filter(({ code }) => code !== 'adult' && code !== 'child') ?? [], party.value.others))
const extras = computed(() => withChosen(catalog.extras, party.value.extras))

const refused = computed(() => problem && refusedField(problem, party.value, catalog.products))
const errorAt = (field: PartyField): string | undefined => (problem && refused.value === field ? problemText(problem) : undefined)
const typeOfChild = (index: number): string | undefined => kinds?.[lapsOf(party.value) + index]

const set = (change: Partial<SearchParty>): void => void (party.value = withinLimits({ ...party.value, ...change }, settings))
const setChildren = (length: number): void => set({ childAges: Array.from({ length }, (_, index) => party.value.childAges[index] ?? noAge) })
const setAge = (index: number, age: number): void => set({ childAges: party.value.childAges.map((known, at) => (at === index ? age : known)) })
</script>

<template>
  <div role="group" :aria-label="$t('search.passengers')" class="space-y-3 rounded-[10px] border border-line p-3">
    <div class="grid max-w-xl grid-cols-3 items-end gap-3">
      <CountSelect
        :model-value="party.adults"
        :label="$t('party.adults')"
        :min="Math.max(party.infants - (party.others?.length ?? 0), adultsMin(party, settings))"
        :max="party.adults + room"
        @update:model-value="set({ adults: $event })"
      />
      <CountSelect v-if="sellsChildTickets(settings)" :model-value="party.childAges.length" :label="$t('party.children')" :max="party.childAges.length + room" @update:model-value="setChildren" />
      <CountSelect :model-value="party.infants" :label="$t('party.infants')" :max="Math.min(lapsOf(party), party.infants + room)" :error="errorAt('infants')" @update:model-value="set({ infants: $event })" />
    </div>
    <div v-if="party.childAges.length" class="grid max-w-xl grid-cols-2 gap-3 sm:grid-cols-3">
      <UiSelect
        v-for="(age, index) in party.childAges"
        :key="index"
        :model-value="String(age)"
        :label="$t('party.age', { n: index + 1 })"
        :options="[{ value: String(noAge), text: $t('party.select') }, ...ages]"
        :error="submitted && age === noAge ? $t('party.ageMissing') : errorAt(`age ${index}`)"
        :hint="typeOfChild(index) === 'adult' ? $t('party.adultFare') : undefined"
        @update:model-value="setAge(index, Number($event))"
      />
    </div>
    <p class="text-sm text-muted">{{ $t(sellsChildTickets(settings) ? 'party.rules' : 'party.lapRule', { child: settings.child_age_limit, lap: settings.lap_age_limit }) }}</p>
    <fieldset v-if="otherTypes.length" class="min-w-0">
      <legend class="mb-1 font-medium">{{ $t('party.otherTypes') }}</legend>
      <div class="grid max-w-xl grid-cols-2 gap-3 sm:grid-cols-3">
        <CountSelect
          v-for="type in otherTypes"
          :key="type.code"
          :model-value="countOf(party.others, type.code)"
          :label="nameOf(type)"
          :max="countOf(party.others, type.code) + room"
          :error="errorAt(`type ${type.code}`)"
          @update:model-value="set({ others: withCount(party.others, type.code, $event) })"
        />
      </div>
    </fieldset>
    <p v-if="room <= 0" role="status" class="text-sm text-muted">{{ $t('passenger.limit', { count: settings.passengers_max }) }}</p>
    <FormProblem :problem="refused === 'party' ? problem : undefined" />
    <fieldset v-if="extras.length" class="min-w-0">
      <legend class="mb-1 font-medium">{{ $t('product.extras.heading') }}</legend>
      <div class="grid max-w-xl grid-cols-2 gap-3 sm:grid-cols-3">
        <CountSelect
          v-for="extra in extras"
          :key="extra.code"
          :model-value="countOf(party.extras, extra.code)"
          :label="nameOf(extra)"
          :max="extra.per_ticket_max * seatsOf(party)"
          :error="errorAt(`extra ${extra.code}`)"
          @update:model-value="set({ extras: withCount(party.extras, extra.code, $event) })"
        />
      </div>
    </fieldset>
    <PassSelect :model-value="party.pass" :error="errorAt('pass')" class="max-w-xl" @update:model-value="set({ pass: $event })" />
    <PromoCodeField
      :model-value="party.promoCode ?? ''"
      :problem="refused === 'promo' ? problem?.code : undefined"
      :note="$t(isReturn ? 'promo.inReturnSearch' : 'promo.inSearch')"
      @update:model-value="set({ promoCode: $event })"
    />
  </div>
</template>
