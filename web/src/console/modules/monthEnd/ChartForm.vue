<script setup lang="ts">
// The editor of account numbers and tax codes. It is read-only without the permission to save.
import { shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { ApiError, asProblem } from '@/api/problem'
import { locale } from '@/i18n'
import { countryName } from '@/i18n/countries'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import { useForm } from '../../composables/useForm'
import { useFormat } from '../../composables/useFormat'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import { useLeaveWarning } from '../pricing/useLeaveWarning'
import { accountName, byType } from './accounts'
import { monthEndApi, type Chart } from './api'
import { inputOf, keyOfPath, numberKey, taxCodesOf, taxFields, taxKey, valuesOf, type ChartValues } from './chartValues'

const { chart } = defineProps<{ chart: Chart }>()

const { t } = useI18n()
const format = useFormat()
const mayEdit = useAccessStore().may('putChartOfAccounts')
const saved = shallowRef(chart)

async function save(values: ChartValues): Promise<void> {
  const input = inputOf(saved.value, values)
  try {
    saved.value = await monthEndApi.saveChart(input)
  } catch (error) {
    const problem = asProblem(error)
    throw new ApiError({ ...problem, field: keyOfPath(input, problem.field) })
  }
  form.reset(valuesOf(saved.value))
  toast(t('c.ui.saved'))
}

const form = useForm(valuesOf(chart), { submit: save })
useLeaveWarning(() => Object.entries(valuesOf(saved.value)).some(([key, value]) => form.values[key] !== value))

// The length limit is well above the server's, so that a pasted value is refused and not cut short.
const fieldOf = (key: string) => ({
  'modelValue': form.values[key] ?? '',
  'onUpdate:modelValue': (typed: string) => (form.values[key] = typed),
  'error': form.errors[key],
  'readonly': !mayEdit,
  'maxlength': 64,
  'autocomplete': 'off',
  'spellcheck': false,
})
</script>

<template>
  <form class="space-y-4 neutral:space-y-6" novalidate @submit.prevent="mayEdit && form.submit()">
    <PageSection :heading="t('c.monthEnd.chart.numbers')" :description="t('c.monthEnd.chart.numbersText')">
      <div class="space-y-6">
        <fieldset v-for="{ type, accounts } in byType(saved.accounts)" :key="type">
          <legend class="mb-2 font-semibold">{{ t(`c.monthEnd.types.${type}`) }}</legend>
          <div class="grid gap-4 sm:grid-cols-2 lg:grid-cols-3 xl:grid-cols-4">
            <FormField v-for="account in accounts" :key="account.role" v-bind="fieldOf(numberKey(account))" :label="accountName(account)" :placeholder="account.default_number" />
          </div>
        </fieldset>
      </div>
    </PageSection>
    <PageSection :heading="t('c.monthEnd.chart.taxCodes')" :description="t('c.monthEnd.chart.taxCodesText')">
      <div class="space-y-6">
        <fieldset v-for="rate in taxCodesOf(saved)" :key="taxKey(rate, 'code')">
          <legend class="mb-2 font-semibold">{{ countryName(rate.country, locale) }} {{ format.percent(rate.permille / 1000) }}</legend>
          <div class="grid gap-4 sm:grid-cols-3">
            <FormField v-for="field in taxFields" :key="field" v-bind="fieldOf(taxKey(rate, field))" :label="t(`c.monthEnd.chart.fields.${field}`)" />
          </div>
        </fieldset>
        <p v-if="!taxCodesOf(saved).length" class="text-muted">{{ t('c.monthEnd.chart.noRates') }}</p>
      </div>
    </PageSection>
    <UiProblem :problem="form.problem" />
    <div v-if="mayEdit" class="flex justify-end">
      <UiButton type="submit" variant="primary" :pending="form.pending">{{ t('c.ui.save') }}</UiButton>
    </div>
  </form>
</template>
