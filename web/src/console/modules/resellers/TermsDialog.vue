<script setup lang="ts">
// Sets a reseller up, or changes the terms of `reseller`. Render it with v-if.
import { useI18n } from 'vue-i18n'
import { useForm } from '../../composables/useForm'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { resellerApi, type Reseller } from './api'

const { reseller } = defineProps<{ reseller?: Reseller }>()
const emit = defineEmits<{ close: []; saved: [reseller: Reseller] }>()

const { t } = useI18n()
const form = useForm<{ username: string; password: string; company: string; commission_rate: number | undefined; credit_limit: number | undefined; active: boolean }>(
  {
    username: reseller?.user ?? '',
    password: '',
    company: reseller?.company ?? '',
    commission_rate: reseller?.commission_rate ?? 0,
    credit_limit: reseller?.credit_limit.amount,
    active: reseller?.active ?? true,
  },
  {
    validate: ({ username, commission_rate: rate, credit_limit: limit }) => ({
      username: !username.trim() && t('c.ui.required'),
      commission_rate: (rate === undefined || rate > 5000) && t('c.resellers.rateRange'),
      credit_limit: reseller && limit === undefined && t('c.ui.required'),
    }),
    async submit({ username, password, company, commission_rate = 0, credit_limit, active }) {
      const terms = { commission_rate, credit_limit, active, ...(password && { password }), ...((reseller || company) && { company }) }
      emit('saved', await resellerApi.save(username.trim(), terms, !reseller))
    },
  },
)
</script>

<template>
  <FormDialog :heading="t(reseller ? 'c.resellers.edit' : 'c.resellers.add')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="$emit('close')">
    <template v-if="!reseller">
      <FormField v-model="form.values.username" :label="t('c.resellers.username')" :error="form.errors.username" autocomplete="off" autofocus />
      <FormField v-model="form.values.password" type="password" :label="t('c.resellers.password')" :hint="t('c.resellers.passwordHint')" :error="form.errors.password" autocomplete="new-password" />
    </template>
    <FormField v-model="form.values.company" :label="t('c.resellers.company')" :error="form.errors.company" autocomplete="off" />
    <MoneyField v-model="form.values.commission_rate" :exponent="2" :label="t('c.resellers.rate')" :hint="t('c.resellers.rateHint')" :error="form.errors.commission_rate" />
    <MoneyField v-model="form.values.credit_limit" :label="t('c.resellers.creditLimit')" :hint="t('c.resellers.creditHint')" :error="form.errors.credit_limit" />
    <CheckField v-if="reseller" v-model="form.values.active" :label="t('c.resellers.maySell')" />
  </FormDialog>
</template>
