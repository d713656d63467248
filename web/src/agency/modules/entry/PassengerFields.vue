<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { Plus } from '@lucide/vue'
import FormField from '@/console/ui/FormField.vue'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { Kind } from './api'
import { limits, passengerFrom, type Passenger } from './draft'
import type { DraftErrors } from './draftErrors'
import { choices } from './labels'
import PassengerExtras from './PassengerExtras.vue'
import RemoveButton from './RemoveButton.vue'
import { useRailOffers, withCurrent } from './useRailOffers'

defineProps<{ kind: Kind; isBooking: boolean; isChange?: boolean; errors: DraftErrors }>()
const passengers = defineModel<Passenger[]>({ required: true })
const { t } = useI18n()
const offers = useRailOffers()

const hasPassport = ({ idType, gender, nationality, idExpiry }: Passenger): boolean => idType === 'PP' || gender + nationality + idExpiry !== ''
</script>

<template>
  <div class="space-y-3">
    <div v-for="(passenger, i) in passengers" :key="i" role="group" :aria-label="t('a.entry.form.passenger', { n: i + 1 })">
      <div class="flex min-h-8 items-center justify-between text-sm font-medium">
        {{ t('a.entry.form.passenger', { n: i + 1 }) }}
        <RemoveButton v-if="passengers.length > 1" :name="t('a.entry.form.passenger', { n: i + 1 })" @click="passengers = passengers.filter((each) => each !== passenger)" />
      </div>
      <div class="grid grid-cols-2 gap-3 @md:grid-cols-3" :class="{ '@4xl:grid-cols-[1fr_8rem_14rem_7rem_10.5rem]': kind === 'air' && isBooking }">
        <FormField v-model="passenger.name" :label="t('a.entry.form.name')" :placeholder="isChange && passengers.length === 1 ? t('a.entry.form.everybody') : undefined" :error="errors[`passengers[${i}].name`]" maxlength="60" autocomplete="off" />
        <UiSelect v-if="!isChange" v-model="passenger.idType" :label="t('a.entry.form.idType')" :options="choices('idTypes', passenger.idType)" />
        <FormField v-if="!isChange" v-model="passenger.idNo" class="@max-md:col-span-2" :label="t('a.entry.form.idNo')" :error="errors[`passengers[${i}].idNo`]" maxlength="40" autocomplete="off" />
        <template v-if="kind === 'air'">
          <template v-if="isBooking">
            <UiSelect v-model="passenger.type" :label="t('a.entry.form.passengerType')" :options="choices('passengerTypes', passenger.type)" />
            <FormField v-model="passenger.birthday" type="date" :label="t('a.entry.form.birthday')" :error="errors[`passengers[${i}].birthday`]" />
          </template>
          <template v-if="isBooking && hasPassport(passenger)">
            <FormField v-model="passenger.nationality" :label="t('a.entry.form.nationality')" placeholder="CN" maxlength="3" />
            <UiSelect v-model="passenger.gender" :label="t('a.entry.form.gender')" :options="[{ value: '', text: '' }, ...choices('genders', passenger.gender)]" />
            <FormField v-model="passenger.idExpiry" type="date" :label="t('a.entry.form.idExpiry')" />
          </template>
          <FormField v-if="passenger.phone" v-model="passenger.phone" type="tel" :label="t('a.entry.form.phone')" />
          <FormField v-if="passenger.ticketNo" v-model="passenger.ticketNo" :label="t('a.entry.form.ticketNo')" />
        </template>
        <template v-else-if="isBooking">
          <UiSelect v-model="passenger.railType" :label="t('a.entry.form.railType')" :options="[{ value: '', text: t('a.entry.form.byDocument') }, ...withCurrent(offers.types, passenger.railType)]" />
          <PassengerExtras v-model="passenger.extras" class="col-span-2" />
        </template>
      </div>
    </div>
    <UiButton v-if="passengers.length < limits[kind].passengers" variant="quiet" class="-ms-2 px-2!" @click="passengers = [...passengers, passengerFrom({})]">
      <Plus class="size-4" aria-hidden="true" />{{ t('a.entry.form.addPassenger') }}
    </UiButton>
  </div>
</template>
