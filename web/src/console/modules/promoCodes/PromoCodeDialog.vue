<script setup lang="ts">
// Creates a promo code, or edits `promo`.
import { useI18n } from 'vue-i18n'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import { useForm, type FieldErrors } from '../../composables/useForm'
import { amountText, parseAmount } from '../../ui/amountText'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { promoCodeApi, type PromoCode } from './api'
import { termsOf, valuesOf, type PromoValues } from './promoForm'

const { promo } = defineProps<{ promo?: PromoCode }>()
const emit = defineEmits<{ done: []; close: [] }>()

const usesMax = 1_000_000
const { t } = useI18n()
const format = useFormat()
const { settings } = useSettingsStore()
const units = { zone: settings?.zone, exponent: settings?.currency_exponent ?? 2 }
const label = (name: string): string => t(`c.promoCodes.${name}`)

function validate(values: PromoValues): FieldErrors<PromoValues> {
  const terms = termsOf(values, units)
  const notAnAmount = t('c.ui.invalidAmount', { example: amountText(25 * 10 ** units.exponent, units.exponent) })
  const upTo = (max: number, value = 0): string | false => (value < 1 || value > max) && t('c.promoCodes.numberUpTo', { max: format.number(max) })
  const { valid_from: from, valid_until: until, first_travel_date: first, last_travel_date: last } = terms
  return {
    code: !/^[\p{Pd}a-z0-9]{3,32}$/iu.test(values.code.normalize('NFKC').replace(/\s/g, '')) && label('codeHint'),
    percent_off: values.kind === 'percent' && upTo(100, terms.percent_off),
    amount_off: values.kind === 'amount' && !terms.amount_off && notAnAmount,
    valid_until: from && until && until <= from && t('c.promoCodes.notAfter', { field: label('valid_from') }),
    last_travel_date: first && last && last < first && t('c.promoCodes.notBefore', { field: label('first_travel_date') }),
    minimum_total: values.minimum_total.trim() && parseAmount(values.minimum_total, units.exponent) === undefined && notAnAmount,
    max_uses: values.max_uses.trim() && upTo(usesMax, terms.max_uses),
    max_uses_per_account: values.max_uses_per_account.trim() && upTo(usesMax, terms.max_uses_per_account),
  }
}

const form = useForm(valuesOf(promo, units), {
  validate,
  async submit(values: PromoValues): Promise<void> {
    await (promo ? promoCodeApi.edit : promoCodeApi.create)(values.code, termsOf(values, units))
    emit('done')
  },
})
const field = (name: keyof PromoValues): { label: string; error?: string } => ({ label: label(name), error: form.errors[name] })
const kinds = (['percent', 'amount'] as const).map((value) => ({ value, text: label(`kinds.${value}`) }))
</script>

<template>
  <FormDialog
    :heading="promo ? t('c.promoCodes.editHeading', { code: promo.code }) : label('create')"
    :action="promo ? t('c.ui.save') : label('create')"
    :pending="form.pending"
    :problem="form.problem"
    wide
    @submit="form.submit()"
    @close="emit('close')"
  >
    <FormField v-if="!promo" v-model="form.values.code" v-bind="field('code')" :hint="label('codeHint')" maxlength="64" autocomplete="off" autocapitalize="characters" spellcheck="false" autofocus />
    <div class="grid gap-4 sm:grid-cols-2">
      <UiSelect v-model="form.values.kind" :label="label('kind')" :options="kinds" />
      <FormField v-if="form.values.kind === 'percent'" v-model="form.values.percent_off" v-bind="field('percent_off')" inputmode="numeric" autocomplete="off" />
      <FormField v-else v-model="form.values.amount_off" v-bind="field('amount_off')" inputmode="decimal" autocomplete="off" />
    </div>
    <fieldset class="grid min-w-0 gap-4">
      <legend class="mb-2 font-medium">{{ label('limits') }}</legend>
      <div class="grid gap-4 sm:grid-cols-3">
        <FormField v-model="form.values.max_uses" v-bind="field('max_uses')" inputmode="numeric" autocomplete="off" />
        <FormField v-model="form.values.max_uses_per_account" v-bind="field('max_uses_per_account')" :hint="label('perAccountHint')" inputmode="numeric" autocomplete="off" />
        <FormField v-model="form.values.minimum_total" v-bind="field('minimum_total')" inputmode="decimal" autocomplete="off" />
      </div>
      <div class="grid gap-4 sm:grid-cols-2">
        <FormField
          v-for="name in ['valid_from', 'valid_until'] as const"
          :key="name"
          v-model="form.values[name]"
          v-bind="field(name)"
          :hint="units.zone && t('c.promoCodes.zoneHint', { zone: units.zone })"
          type="datetime-local"
        />
        <FormField v-for="name in ['first_travel_date', 'last_travel_date'] as const" :key="name" v-model="form.values[name]" v-bind="field(name)" type="date" />
      </div>
    </fieldset>
  </FormDialog>
</template>
