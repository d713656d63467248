<script setup lang="ts">
// The extras and the pass of one passenger of a sale.
import { computed, ref } from 'vue'
import type { ExtraOffer } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import type { ExtraCounts } from '@/features/product/extraChoice'
import ExtrasPicker from '@/features/product/ExtrasPicker.vue'
import { productText as pt } from '@/features/product/productText'
import UiProblem from '@/ui/UiProblem.vue'
import FormField from '../../ui/FormField.vue'
import { cardSummary } from './productLines'
import { findPass, isSearched, lacksPass, passOf, type SalePassenger } from './salePassenger'
import { useRequestWait } from './typeAhead'

defineProps<{ extras: readonly ExtraOffer[]; taken: ExtraCounts; takesPass?: boolean; error?: string }>()
const who = defineModel<SalePassenger>({ required: true })

const { run: search, problem } = useAsyncAction(() => findPass(who.value))
const card = computed(() => passOf(who.value)?.card)
// Only after Enter: a search that leaving the field has started does not hold up the next field.
const awaitsPass = ref(false)
useRequestWait(() => awaitsPass.value, () => !lacksPass(who.value))

// A scanner ends with Enter. The clerk sees whose pass it is before the next Enter goes on.
function enter(event: KeyboardEvent) {
  if (!lacksPass(who.value)) return
  event.preventDefault()
  event.stopPropagation()
  awaitsPass.value = true
  void search().then(() => (awaitsPass.value = false))
}
</script>

<template>
  <div class="col-span-full grid items-start gap-x-6 rounded-lg bg-paper px-3 py-2 md:grid-cols-2" data-options>
    <ExtrasPicker v-if="extras.length" v-model="who.extras" :offers="extras" :taken="taken" :passenger-type="who.person.type" :label="pt('extras.heading')" />
    <div v-if="takesPass">
      <FormField
        v-model="who.passText"
        :label="$t('c.counter.pass.label')"
        :hint="card ? cardSummary(card) : $t('c.counter.pass.hint')"
        :error="isSearched(who) && lacksPass(who) ? $t('c.counter.pass.unknown') : error"
        autocomplete="off"
        @keydown.enter="enter"
        @change="search()"
      />
      <UiProblem :problem="problem" />
    </div>
  </div>
</template>
