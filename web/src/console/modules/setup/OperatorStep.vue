<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { countryOptions } from '@/i18n/countries'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FormField from '../../ui/FormField.vue'
import { useWorkingDraft } from '../catalog/workingDraft'
import { currencyOptions } from './currencies'
import { saveOperator, type DraftStep, type Operator } from './setupDraft'
import StepCard from './StepCard.vue'
import { countryOf, zoneOptions } from './zones'

const emit = defineEmits<{ done: [next: DraftStep] }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const localZone = Intl.DateTimeFormat().resolvedOptions().timeZone

const presets = ['coach', 'rail', 'china-railway'] as const
const preset = ref<Operator['preset']>()

const form = useForm(
  { name: '', currency: localZone === 'Asia/Shanghai' ? 'CNY' : '', zone: localZone, country: countryOf(localZone) ?? '' },
  {
    validate: ({ name, currency, country }) => ({ name: !name.trim() && t('c.ui.required'), currency: !currency && t('c.ui.required'), country: !country && t('c.ui.required') }),
    async submit(values) {
      await saveOperator({ ...values, name: values.name.trim(), preset: preset.value })
      emit('done', (await draft.list('services', { limit: 1 })).total > 0 ? 'review' : 'timetable')
    },
  },
)

const saved = useResource(async (signal) => {
  const network = await draft.get('network', undefined, signal)
  if (network.edit !== null) form.reset({ name: network.name, currency: network.currency, zone: network.zone, country: network.country ?? countryOf(network.zone) ?? '' })
  preset.value = network.preset ?? 'coach'
  return network
})

// The country follows the zone, unless somebody has chosen another.
watch(() => form.values.zone, (zone, before) => {
  if (!saved.pending && ['', countryOf(before)].includes(form.values.country)) form.values.country = countryOf(zone) ?? form.values.country
}, { flush: 'sync' })

const countries = computed(() => [{ value: '', text: t('c.setup.operator.choose') }, ...countryOptions(locale.value)])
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
          <UiSelect v-model="form.values.country" :label="$t('c.setup.operator.country')" :hint="$t('c.setup.operator.countryHint')" :error="form.errors.country" :options="countries" class="min-w-0" />
        </div>
        <!-- An upload was read with the preset, which therefore stays. -->
        <fieldset :disabled="Boolean(draft.current?.feed)">
          <legend class="mb-1 text-sm text-muted">{{ $t('c.setup.preset.label') }}</legend>
          <div class="grid gap-3 sm:grid-cols-3">
            <label v-for="each in presets" :key="each" class="flex gap-3 rounded-[10px] border border-line-strong px-4 py-3 has-checked:border-rail has-checked:bg-rail-soft">
              <input type="radio" name="preset" :value="each" :checked="preset === each" class="mt-1 size-4 shrink-0" @change="preset = each" />
              <span>
                <span class="block font-medium">{{ $t(`c.setup.preset.names.${each}`) }}</span>
                <span class="block text-sm">{{ $t(`c.setup.preset.hints.${each}`) }}</span>
              </span>
            </label>
          </div>
          <p class="mt-1 text-sm text-muted">{{ $t('c.setup.preset.later') }}</p>
        </fieldset>
        <UiProblem :problem="form.problem" />
        <UiButton type="submit" variant="primary" :pending="form.pending">{{ $t('c.setup.continue') }}</UiButton>
      </form>
    </AsyncContent>
  </StepCard>
</template>
