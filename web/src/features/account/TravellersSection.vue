<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import PassengerForm from '@/features/passenger/PassengerForm.vue'
import { passengerBody, passengerErrors } from '@/features/passenger/passengerRules'
import { typeName } from '@/features/passenger/passengerTypes'
import { blankPassenger } from '@/stores/draft'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { data: travellers, problem, load } = useLoad(() => api.travellers())
void load()

const open = ref(false)
const tried = ref(false)
const typed = ref(blankPassenger())
const errors = computed(() => passengerErrors([typed.value])[0] ?? {})

const { run: add, pending: adding, problem: addProblem } = useAsyncAction(async (replace?: true) => {
  tried.value = true
  if (Object.keys(errors.value).length) return
  await api.addTraveller(passengerBody(typed.value), replace)
  typed.value = blankPassenger()
  open.value = tried.value = false
  await load()
})

// The saved passenger with the document that was just refused.
const namesake = computed(() => {
  if (addProblem.value?.code !== 'traveller_exists') return undefined
  const { document_type, document_number } = passengerBody(typed.value)
  return travellers.value?.find((each) => each.document_type === document_type && each.document_number === document_number)
})

const { run: remove, pending: removing, problem: removeProblem } = useAsyncAction(async (id: string) => {
  await api.removeTraveller(id)
  await load()
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <h2 class="text-xl font-semibold">{{ $t('traveller.heading') }}</h2>
      <UiButton v-if="!open" @click="open = true">{{ $t('traveller.add') }}</UiButton>
    </div>
    <p class="text-sm text-muted">{{ $t('traveller.why') }}</p>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <p v-if="travellers && !travellers.length" class="text-muted">{{ $t('traveller.none') }}</p>
    <ul v-else class="divide-y divide-line">
      <li v-for="each in travellers" :key="each.traveller_id" class="flex items-center justify-between gap-3 py-3">
        <div class="min-w-0">
          <p class="truncate font-medium">{{ each.name }}</p>
          <p v-if="each.document_type" class="text-sm text-muted">{{ $t(`passenger.documents.${each.document_type}`) }} …{{ each.document_number.slice(-4) }}</p>
          <p v-else class="text-sm text-muted">{{ typeName(each.type) }}</p>
        </div>
        <UiButton :disabled="removing" :aria-label="$t('traveller.removeOne', { name: each.name })" @click="remove(each.traveller_id)">
          {{ $t('traveller.remove') }}
        </UiButton>
      </li>
    </ul>
    <UiProblem :problem="removeProblem" />
    <form v-if="open" class="space-y-4" novalidate @submit.prevent="add()">
      <PassengerForm v-model="typed" :n="(travellers?.length ?? 0) + 1" :errors="tried ? errors : {}" />
      <UiProblem :problem="addProblem" />
      <div class="flex flex-wrap gap-3">
        <UiButton type="submit" variant="primary" :pending="adding">{{ $t('traveller.save') }}</UiButton>
        <UiButton v-if="namesake" @click="add(true)">{{ $t('traveller.replace', { name: namesake.name }) }}</UiButton>
      </div>
    </form>
  </section>
</template>
