<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Schemas } from '@/api/types'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { toast } from '../../composables/toast'
import { useForm } from '../../composables/useForm'
import CheckField from '../../ui/CheckField.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import PageSection from '../../ui/PageSection.vue'
import { causes, compensationApi } from './api'
import NumberRows from './NumberRows.vue'
import { schemeOf, valuesOf, wrongFields, type SchemeValues } from './schemeForm'

const { settings } = defineProps<{ settings: Schemas['CompensationSettings'] }>()

const { t } = useI18n()
const mayEdit = useAccessStore().may('setCompensationScheme')
const text = (name: string): string => t(`c.compensation.${name}`)

const form = useForm(valuesOf(settings.scheme), {
  validate: (values: SchemeValues) => ({
    ...Object.fromEntries(wrongFields(schemeOf(values)).map((name) => [name, text(`wrong.${name}`)])),
    minimum: values.minimum === undefined && text('wrong.minimum'),
  }),
  async submit(values: SchemeValues): Promise<void> {
    form.reset(valuesOf(await compensationApi.save(schemeOf(values))))
    toast(t('c.ui.saved'))
  },
})
const ends = computed(() => (['arrival', 'departure'] as const).map((value) => ({ value, text: text(`ends.${value}`) })))
</script>

<template>
  <div class="max-w-3xl space-y-4">
    <PageSection v-if="mayEdit" :heading="text('examples')" :description="text('examplesText')">
      <div class="flex flex-wrap gap-2">
        <UiButton v-for="{ code, scheme } in settings.examples" :key="code" @click="form.reset(valuesOf(scheme))">{{ text(`example.${code}`) }}</UiButton>
      </div>
    </PageSection>
    <form class="card p-4" novalidate @submit.prevent="form.submit()">
      <fieldset :disabled="!mayEdit" class="min-w-0 space-y-5">
        <div>
          <CheckField v-model="form.values.enabled" :label="text('enabled')" />
          <CheckField v-model="form.values.automatic" :label="text('automatic')" :hint="text('automaticHint')" />
          <CheckField v-model="form.values.ignore_announced" :label="text('ignoreAnnounced')" />
        </div>
        <div class="grid gap-4 sm:grid-cols-3">
          <UiSelect v-model="form.values.measured_at" :label="text('measuredAt')" :options="ends" />
          <FormField v-model="form.values.claim_days" :label="text('claimDays')" :error="form.errors.claim_days" inputmode="numeric" autocomplete="off" />
          <MoneyField v-model="form.values.minimum" :label="text('minimum')" :error="form.errors.minimum" />
        </div>
        <NumberRows v-model="form.values.bands" :legend="text('bands')" :hint="text('bandsHint')" :labels="[text('minutes'), text('percent')]" :error="form.errors.bands" />
        <fieldset>
          <legend class="font-medium">{{ text('excused') }}</legend>
          <div class="grid gap-x-3 sm:grid-cols-2">
            <label v-for="cause in causes" :key="cause" class="flex min-h-11 cursor-pointer items-center gap-2">
              <input v-model="form.values.excused_causes" type="checkbox" :value="cause" class="size-5 shrink-0" />{{ t(`compensation.cause.${cause}`) }}
            </label>
          </div>
        </fieldset>
        <NumberRows v-model="form.values.pass_shares" :legend="text('passes')" :hint="text('passesHint')" :labels="[text('days'), text('rides')]" :error="form.errors.pass_shares" />
        <UiProblem :problem="form.problem" />
        <UiButton v-if="mayEdit" type="submit" variant="primary" :pending="form.pending">{{ t('c.ui.save') }}</UiButton>
      </fieldset>
    </form>
  </div>
</template>
