<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FormField from '../../ui/FormField.vue'
import { useWorkingDraft } from '../catalog/workingDraft'
import { currencyOptions } from './currencies'
import { saveOperator, type DraftStep } from './setupDraft'
import StepCard from './StepCard.vue'
import { zoneOptions } from './zones'

const emit = defineEmits<{ done: [next: DraftStep] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone

const form = useForm(
  { name: '', currency: localZone === 'Asia/Shanghai' ? 'CNY' : '', zone: localZone },
  {
    validate: ({ name, currency }) => ({ name: !name.trim() && t('c.ui.required'), currency: !currency && t('c.ui.required') }),
    async submit(values) {
      await saveOperator({ ...values, name: values.name.trim() })
      emit('done', (await draft.list('services', { limit: 1 })).total > 0 ? 'review' : 'timetable')
    },
  },
)

const saved = useResource(async (signal) => {
  const network = await draft.get('network', undefined, signal)
  if (network.edit !== null) form.reset({ name: network.name, currency: network.currency, zone: network.zone })
  return network
})

const currencies = computed(() => [{ value: '', text: t('c.setup.operator.choose') }, ...currencyOptions()])
const zones = computed(() => zoneOptions(form.values.zone))
</script>

<template>
  <StepCard :heading="$t('c.setup.operator.heading')">
    <AsyncContent :of="saved">
      <form novalidate class="space-y-5" @submit.prevent="form.submit">
        <div class="grid gap-4 sm:grid-cols-2">
          <FormField v-model="form.values.name" :label="$t('c.setup.operator.name')" :hint="$t('c.setup.operator.nameHint')" :error="form.errors.name" autocomplete="organization" class="sm:col-span-2" />
          <UiSelect v-model="form.values.currency" :label="$t('c.setup.operator.currency')" :hint="$t('c.setup.operator.currencyHint')" :error="form.errors.currency" :options="currencies" class="min-w-0" />
          <UiSelect v-model="form.values.zone" :label="$t('c.setup.operator.zone')" :hint="$t('c.setup.operator.zoneHint')" :error="form.errors.zone" :options="zones" class="min-w-0" />
        </div>
        <UiProblem :problem="form.problem" />
        <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.setup.continue') }}</UiButton>
      </form>
    </AsyncContent>
  </StepCard>
</template>
