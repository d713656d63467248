<script setup lang="ts">
// The search form. It is complete before the settings arrive, so that the page does not shift when they do.
import { computed, nextTick, ref, useTemplateRef, watch, type Ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Station } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { tabRef } from '@/stores/tabState'
import UiButton from '@/ui/UiButton.vue'
import UiChevron from '@/ui/UiChevron.vue'
import { legsMaxOf, noAge, oneAdult } from './party'
import PartyFields from './PartyFields.vue'
import { usePrivatePartyStore } from './privatePartyStore'
import { rememberSearch } from './recent'
import SegmentedChoice from './SegmentedChoice.vue'
import StationFields from './StationFields.vue'
import { inboundQuery, outwardQuery, wholeDay, type Trip, type When } from './trip'
import { useCheckedParty } from './useCheckedParty'
import { usePartyText } from './usePartyText'
import WhenFields from './WhenFields.vue'

const { initial } = defineProps<{ initial?: { trip: Trip; from: Station; to: Station } }>()
const emit = defineEmits<{ search: [Trip] }>()

const { t } = useI18n()
const store = useSettingsStore()
const partyText = usePartyText()
const form = useTemplateRef<HTMLElement>('form')
const outwardFields = useTemplateRef('outwardFields')

// A search that is being edited comes from the address. A new one is remembered in the tab.
function field<T>(name: string, value: T): Ref<T> {
  return initial ? (ref(value) as Ref<T>) : tabRef(`search.${name}`, () => value)
}

const tripType = field<'single' | 'return'>('tripType', initial?.trip.inbound ? 'return' : 'single')
const from = field('from', initial?.from)
const to = field('to', initial?.to)
const outwardInput = field('outward', initial?.trip.outward ?? wholeDay(''))
const inboundInput = field('inbound', initial?.trip.inbound ?? wholeDay(''))
const party = field('party', initial?.trip.party ?? oneAdult())
const changes = field('changes', initial?.trip.changes ?? false)
const { checked, problem, check } = useCheckedParty(() => party.value, () => tripType.value === 'return')
const partyOpen = ref(false)
const submitted = ref(false)
const partyLabel = computed(() => partyText(party.value).join(' · '))
// A check that failed for another reason is repeated by the results page.
const refusal = computed(() => (problem.value?.field ? problem.value : undefined))

watch(refusal, (now) => now && (partyOpen.value = true))

const tripTypes = computed(() => (['single', 'return'] as const).map((value) => ({ value, text: t(`search.tripTypes.${value}`) })))
const legsMax = computed(() => (store.settings ? legsMaxOf(party.value, store.settings) : 2))
const outward = computed<When>(() => ({ ...outwardInput.value, date: store.clampDate(outwardInput.value.date) }))
const inbound = computed<When | undefined>(() => {
  if (tripType.value === 'single') return undefined
  const { date } = inboundInput.value
  return { ...inboundInput.value, date: date > outward.value.date ? store.clampDate(date) : outward.value.date }
})
const trip = computed<Trip | undefined>(() => {
  if (!from.value || !to.value || from.value.code === to.value.code) return undefined
  return { from: from.value.code, to: to.value.code, outward: outward.value, inbound: inbound.value, party: party.value, changes: changes.value }
})

async function submit(): Promise<void> {
  submitted.value = true
  if (!checked.value) await check()
  if (party.value.childAges.includes(noAge) || refusal.value) partyOpen.value = true
  else if (trip.value && from.value && to.value) {
    rememberSearch({ from: from.value, to: to.value })
    usePrivatePartyStore().remember(party.value)
    return emit('search', trip.value)
  }
  await nextTick()
  form.value?.querySelector<HTMLElement>('[aria-invalid=true], [data-form-error]')?.focus()
}
</script>

<template>
  <form ref="form" role="search" class="space-y-3 sm:space-y-4" novalidate @submit.prevent="submit">
    <SegmentedChoice v-if="store.settings?.legs_max !== 1" v-model="tripType" :label="$t('search.tripType')" :options="tripTypes" class="sm:w-56" />
    <StationFields v-model:from="from" v-model:to="to" :submitted="submitted" @accept="outwardFields?.focus()" />
    <div class="grid items-start gap-x-15 gap-y-3 md:grid-cols-2">
      <WhenFields
        ref="outwardFields"
        :model-value="outward"
        :direction="inbound ? 'outward' : 'single'"
        :first="store.settings?.first_date ?? ''"
        :query="trip && checked && outwardQuery(trip, legsMax, checked.text)"
        @update:model-value="outwardInput = $event"
      />
      <WhenFields
        v-if="inbound"
        :model-value="inbound"
        direction="inbound"
        :first="outward.date"
        :query="trip && checked && inboundQuery(trip, inbound, legsMax - 1, checked.text)"
        @update:model-value="inboundInput = $event"
      />
      <div class="flex flex-wrap content-end items-center gap-x-4 gap-y-3" :class="inbound ? 'md:col-span-2' : 'md:pt-6'">
        <button
          type="button"
          :aria-expanded="partyOpen"
          :aria-label="`${$t('search.passengers')} ${partyLabel}`"
          class="control flex w-auto! min-w-36 items-center justify-between gap-2 py-1! text-start xl:min-h-13!"
          @click="partyOpen = !partyOpen"
        >
          {{ partyLabel }}
          <UiChevron :up="partyOpen" />
        </button>
        <PartyFields v-if="partyOpen && store.settings" v-model="party" :settings="store.settings" :submitted="submitted" :kinds="checked?.kinds" :problem="refusal" :is-return="Boolean(inbound)" class="w-full" />
        <label class="flex min-h-11 cursor-pointer items-center gap-2 whitespace-nowrap">
          <input v-model="changes" type="checkbox" class="size-6 accent-rail" />
          {{ $t('search.withChanges') }}
        </label>
        <UiButton type="submit" variant="primary" class="ms-auto min-h-13 px-7 text-lg max-md:w-full">{{ $t('search.submit') }}</UiButton>
      </div>
    </div>
  </form>
</template>
