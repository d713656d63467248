<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { keyOf } from '../../catalog/api'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import NameFields from '../form/NameFields.vue'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { useOptions } from '../useOptions'

const { entity } = defineProps<{ entity?: Entity<'passenger-types'> }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const options = useOptions()
const value = reactive({
  type: entity?.type,
  name_zh: entity?.name_zh,
  name_en: entity?.name_en,
  percent: entity?.percent,
  age_min: entity?.age_min ?? undefined,
  age_max: entity?.age_max ?? undefined,
  proof_zh: entity?.proof_zh,
  proof_en: entity?.proof_en,
  needs_companion: entity?.needs_companion ?? undefined,
  trips_per_year: entity?.trips_per_year ?? undefined,
})

// Unless a child's type says so, the selling settings decide.
const companionOptions = computed(() =>
  value.type === 'child' ? [{ value: '', text: t('c.pricing.types.bySettings') }, ...options('companion', ['alone', 'needed'])] : [{ value: '', text: t('c.pricing.option.companion.alone') }, ...options('companion', ['needed'])],
)
const companion = computed({
  get: () => (value.needs_companion ? 'needed' : value.needs_companion === false && value.type === 'child' ? 'alone' : undefined),
  set: (next: string | null | undefined) => (value.needs_companion = next ? next === 'needed' : undefined),
})
const endsEarly = () => (value.age_max ?? Infinity) < (value.age_min ?? 0) && t('c.pricing.types.agesWrong')
const save = () => draft.save('passenger-types', entity?.key ?? keyOf(value.type?.trim()), { ...value, type: undefined, percent: value.percent ?? 100 }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.passengerType' : 'c.pricing.types.add')" :save="save" wide>
    <NameFields v-model:zh="value.name_zh" v-model:en="value.name_en" v-model:code="value.type" code-path="type" :is-new="!entity" />
    <div class="grid gap-3 sm:grid-cols-3">
      <NumberInput v-model="value.percent" path="percent" :label="$t('c.pricing.passengerRules.pays')" :hint="$t('c.pricing.types.percentHint')" :max="100" required />
      <NumberInput v-model="value.age_min" path="age_min" :label="$t('c.pricing.types.ageMin')" :max="150" />
      <NumberInput v-model="value.age_max" path="age_max" :label="$t('c.pricing.types.ageMax')" :hint="$t('c.pricing.types.ageHint')" :max="150" :error="endsEarly()" />
    </div>
    <div class="grid gap-3 sm:grid-cols-2">
      <TextInput v-model="value.proof_zh" path="proof_zh" :label="$t('c.pricing.types.proofZh')" />
      <TextInput v-model="value.proof_en" path="proof_en" :label="$t('c.pricing.types.proofEn')" />
      <SelectInput v-if="value.type !== 'adult'" v-model="companion" path="needs_companion" :label="$t('c.pricing.types.companion')" :options="companionOptions" />
      <NumberInput v-model="value.trips_per_year" path="trips_per_year" :label="$t('c.pricing.types.trips')" :hint="$t(value.type === 'student' ? 'c.pricing.types.studentTripsHint' : 'c.pricing.types.tripsHint')" :max="1000" />
    </div>
  </DraftDialog>
</template>
