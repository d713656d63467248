<script setup lang="ts">
// Resends the undelivered callbacks of some days. Staff give `user` and may change it; users leave it out.
import { useI18n } from 'vue-i18n'
import { toast } from '@/console/composables/toast'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import UserFilter from '../../shared/UserFilter.vue'
import { daysAgo, periodOf } from '../logs/period'
import { resendPeriod } from './api'

const { user } = defineProps<{ user?: string }>()
const emit = defineEmits<{ resent: []; close: [] }>()

const { t } = useI18n()
const form = useForm(
  { user: user ?? '', from: daysAgo(1), until: daysAgo(0) },
  {
    validate: (values) => ({
      user: user !== undefined && !values.user && t('c.ui.required'),
      from: !values.from && t('c.ui.required'),
      until: values.until < values.from && t('a.callbacks.period.badOrder'),
    }),
    async submit(values) {
      const { from, until } = periodOf(values)
      const { callbacks: count } = await resendPeriod(values.user, from, until)
      toast(t('a.callbacks.period.queued', { count }))
      emit('resent')
      emit('close')
    },
  },
)
</script>

<template>
  <FormDialog :heading="t('a.callbacks.period.open')" :action="t('a.callbacks.resend')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="emit('close')">
    <p class="text-muted">{{ t('a.callbacks.period.text') }}</p>
    <UserFilter v-if="user !== undefined" v-model="form.values.user" placeholder="" :error="form.errors.user" />
    <div class="grid gap-4 sm:grid-cols-2">
      <FormField v-model="form.values.from" :label="t('c.ui.from')" :error="form.errors.from" type="date" />
      <FormField v-model="form.values.until" :label="t('c.ui.until')" :error="form.errors.until" type="date" />
    </div>
  </FormDialog>
</template>
