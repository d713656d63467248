<script setup lang="ts">
import { computed, reactive } from 'vue'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'
import type { QuotaPlan } from '../types'
import { useOptions } from '../useOptions'
import ProtectionFields from './ProtectionFields.vue'

const { plan, index, plans } = defineProps<{ plan?: QuotaPlan; index: number; plans: QuotaPlan[]; save: (plan: QuotaPlan) => Promise<unknown> }>()

const options = useOptions()
const value = reactive<QuotaPlan>(copyOf(plan ?? { name: '', version: 1, protect: [{}] }))
const at = (name: string) => `plan[${index}].${name}`
const isRepeated = computed(() => plans.some(({ name, version }, other) => other !== index && name === value.name && version === value.version))
</script>

<template>
  <DraftDialog :heading="$t(plan ? 'c.pricing.quotas.one' : 'c.pricing.quotas.add')" :save="() => save(value)" wide>
    <div class="grid grid-cols-2 gap-3 sm:grid-cols-4">
      <TextInput v-model="value.name" :path="at('name')" :label="$t('c.pricing.name')" required />
      <NumberInput v-model="value.version" :path="at('version')" :label="$t('c.pricing.quotas.version')" :min="1" :error="isRepeated && $t('c.pricing.quotas.repeated')" required />
      <SelectInput v-model="value.policy" class="col-span-2" :path="at('policy')" :label="$t('c.pricing.quotas.policy')" :options="options('policy', ['first_come', 'bid_prices'])" />
      <TextInput v-model="value.kind" :path="at('kind')" :label="$t('c.pricing.kind')" />
      <TextInput v-model="value.number" :path="at('number')" :label="$t('c.pricing.number')" />
      <TextInput v-model="value.from" type="date" :path="at('from')" :label="$t('c.pricing.quotas.from')" />
      <TextInput v-model="value.until" type="date" :path="at('until')" :label="$t('c.pricing.quotas.until')" :error="(value.until ?? '9') < (value.from ?? '') && $t('c.pricing.form.endsEarly')" />
    </div>
    <p class="text-sm text-muted">{{ $t('c.pricing.patternHint') }}</p>
    <RowList v-slot="{ row, index: position }" v-model="value.protect" :label="$t('c.pricing.quotas.protections')" :hint="$t('c.pricing.quotas.protectionsHint')" :add-text="$t('c.pricing.quotas.addProtection')" :create="() => ({})" boxed>
      <ProtectionFields :model-value="row" :path="at(`protect[${position}]`)" />
    </RowList>
  </DraftDialog>
</template>
