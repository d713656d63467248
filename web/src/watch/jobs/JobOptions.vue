<script setup lang="ts">
// The settings of a job that most people leave alone.
import { computed, ref, watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import UiChevron from '@/ui/UiChevron.vue'
import UiField from '@/ui/UiField.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import type { Account } from '../types'
import CheckBox from '../ui/CheckBox.vue'
import ChipGroup from '../ui/ChipGroup.vue'
import type { JobForm } from './jobForm'

const { accounts, minutesError, priceError } = defineProps<{ accounts: Account[]; minutesError?: string; priceError?: string }>()
const form = defineModel<JobForm>({ required: true })
const { t } = useI18n()

const isOpen = ref(false)
watchEffect(() => (minutesError || priceError) && (isOpen.value = true))

const seatOptions = computed(() => ['window', 'aisle', 'middle', 'lower', 'upper'].map((value) => ({ value, text: t(`w.job.seat.${value}`) })))
const accountOptions = computed(() => accounts.map(({ name }) => ({ value: name, text: name })))
const fewestOptions = computed(() => form.value.people.map((_, count) => ({ value: count ? String(count) : '', text: count ? t('w.job.atLeast', { count }) : t('w.job.allOrNone') })))
</script>

<template>
  <section class="card">
    <h2>
      <button type="button" :aria-expanded="isOpen" class="flex w-full items-center justify-between p-4 text-lg font-semibold sm:px-6" @click="isOpen = !isOpen">
        {{ $t('w.job.moreOptions') }}
        <UiChevron :up="isOpen" />
      </button>
    </h2>
    <div v-if="isOpen" class="grid gap-4 px-4 pb-5 sm:grid-cols-2 sm:px-6">
      <UiField v-for="key in ['leaves_from', 'leaves_until', 'arrives_by'] as const" :key="key" v-slot="{ id }" :label="$t(`w.job.${key}`)">
        <input :id="id" v-model="form[key]" type="time" class="control" />
      </UiField>
      <UiTextField v-model="form.minutes_max" :label="$t('w.job.minutesMax')" :error="minutesError" autocomplete="off" />
      <UiTextField v-model="form.price_max" :label="$t('w.job.priceMax')" :error="priceError" autocomplete="off" />
      <UiTextField v-model="form.not_trains" :label="$t('w.job.notTrains')" autocomplete="off" />
      <UiField v-slot="{ id, describedBy }" :label="$t('w.job.begins')" :hint="$t('w.job.beginsHint')">
        <input :id="id" v-model="form.begins" type="datetime-local" :aria-describedby="describedBy" class="control" />
      </UiField>
      <UiTextField v-model="form.group" :label="$t('w.job.group')" :hint="$t('w.job.groupHint')" autocomplete="off" />
      <UiSelect v-if="form.people.length > 1" v-model="form.fewest" :label="$t('w.job.fewest')" :options="fewestOptions" />
      <ChipGroup v-model="form.seats" class="col-span-full" ranked :label="$t('w.job.seats')" :hint="$t('w.job.seatsHint')" :options="seatOptions" />
      <ChipGroup v-if="accounts.length > 1 || form.accounts.length" v-model="form.accounts" class="col-span-full" ranked :label="$t('w.job.accounts')" :hint="$t('w.job.accountsHint')" :options="accountOptions" />
      <div class="col-span-full">
        <CheckBox v-for="flag in ['changes', 'longer', 'dry'] as const" :key="flag" v-model="form.flags[flag]" :label="$t(`w.job.flag.${flag}`)" :hint="$t(`w.job.flagHint.${flag}`)" />
      </div>
    </div>
  </section>
</template>
