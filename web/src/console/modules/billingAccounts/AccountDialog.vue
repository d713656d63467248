<script setup lang="ts">
// Sets a billing account up, or edits `account`. Render it with v-if.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { locale } from '@/i18n'
import { countryOptions } from '@/i18n/countries'
import { useSettingsStore } from '@/stores/settings'
import UiSelect from '@/ui/UiSelect.vue'
import { useForm } from '../../composables/useForm'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { languageOptions, offeredLanguages } from '../wording/offeredLanguages'
import { billingApi, type BillingAccount } from './api'

const { account } = defineProps<{ account?: BillingAccount }>()
const emit = defineEmits<{ close: []; saved: [account: BillingAccount] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const languages = [...new Set([...(account ? [account.language] : []), ...offeredLanguages()])]
const countries = computed(() => countryOptions(locale.value, account?.country))
const form = useForm(
  {
    name: account?.name ?? '',
    address: account?.address ?? '',
    country: account?.country ?? useSettingsStore().settings?.country ?? '',
    tax_number: account?.tax_number ?? '',
    email: account?.email ?? '',
    language: languages[0]!,
    credit_limit: account?.credit_limit.amount,
    days_to_pay: String(account?.days_to_pay ?? 30),
    active: account?.active ?? true,
  },
  {
    validate: ({ name, address, credit_limit: limit, days_to_pay: days }) => ({
      name: !name.trim() && t('c.ui.required'),
      address: !address.trim() && t('c.ui.required'),
      credit_limit: limit === undefined && t('c.ui.required'),
      days_to_pay: !(/^\d{1,3}$/.test(days) && Number(days) <= 365) && t('c.billingAccounts.daysRange'),
    }),
    async submit({ name, address, country, tax_number: taxNumber, email, language, credit_limit = 0, days_to_pay: days, active }) {
      const buyer = { name, address, country, language, ...(taxNumber.trim() && { tax_number: taxNumber }) }
      const terms = { buyer, email: email.trim(), credit_limit, days_to_pay: Number(days), active }
      emit('saved', await (account ? billingApi.update(account.number, terms) : billingApi.create(terms, key.keyFor(terms))))
    },
  },
)
</script>

<template>
  <FormDialog :heading="t(account ? 'c.billingAccounts.edit' : 'c.billingAccounts.add')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" wide @submit="form.submit" @close="$emit('close')">
    <FormField v-model="form.values.name" :label="t('c.billingAccounts.name')" :error="form.errors.name" maxlength="200" autocomplete="off" autofocus />
    <FormField v-model="form.values.address" :label="t('c.billingAccounts.address')" :error="form.errors.address" maxlength="200" autocomplete="off" />
    <div class="grid gap-4 sm:grid-cols-2">
      <UiSelect v-model="form.values.country" :label="t('c.billingAccounts.country')" :error="form.errors.country" :options="countries" />
      <FormField v-model="form.values.tax_number" :label="t('c.billingAccounts.taxNumber')" :error="form.errors.tax_number" maxlength="40" autocomplete="off" />
      <FormField v-model="form.values.email" type="email" :label="t('c.billingAccounts.email')" :hint="t('c.billingAccounts.emailHint')" :error="form.errors.email" autocomplete="off" />
      <UiSelect v-model="form.values.language" :label="t('c.billingAccounts.language')" :options="languageOptions(languages)" />
      <MoneyField v-model="form.values.credit_limit" :label="t('c.billingAccounts.creditLimit')" :hint="t('c.billingAccounts.creditHint')" :error="form.errors.credit_limit" />
      <FormField v-model="form.values.days_to_pay" inputmode="numeric" :label="t('c.billingAccounts.daysToPay')" :hint="t('c.billingAccounts.daysHint')" :error="form.errors.days_to_pay" autocomplete="off" />
    </div>
    <CheckField v-if="account" v-model="form.values.active" :label="t('c.billingAccounts.mayCharge')" />
  </FormDialog>
</template>
